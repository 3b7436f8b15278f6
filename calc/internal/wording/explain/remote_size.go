package explain

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// RemoteLabel names a size in remote storage, with its time unless it has settled.
func RemoteLabel(size usage.RemoteSize) string {
	if size.Until > 0 {
		return format.SpellOut(fmt.Sprintf("Remote storage after %s", format.Horizon(size.Until)))
	}
	return "Remote storage" //text:yes
}

// remoteRows compares two sizes in remote storage, unless they look the same. The label has the time of the new one.
func remoteRows(w brief.Words, before, after usage.RemoteSize) [][]string {
	from, to := cell(w, before.Bytes), cell(w, after.Bytes)
	if before.Until > 0 && before.Until != after.Until {
		from = format.SpellOut(fmt.Sprintf("%s after %s", from, format.Horizon(before.Until)))
	}
	if from == to {
		return nil
	}
	return [][]string{{RemoteLabel(after), from, "→", to}}
}
