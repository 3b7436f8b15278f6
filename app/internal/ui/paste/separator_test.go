package paste

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

func TestOneAnswerSettlesEveryAmbiguousNumber(t *testing.T) {
	const table = "Topic\tGB/day\tPartitions\na\t1,500\t6\nb\t12,125\t6\nc\t2,000\t6\nd\t40\t6\n"
	for isDecimal, want := range map[bool][]string{false: {"1500GB/d", "12125GB/d", "2000GB/d", "40GB/d"}, true: {"1.5GB/d", "12.125GB/d", "2GB/d", "40GB/d"}} {
		r := &review{PlanPaste: &view.PlanPaste{}, corrections: view.TableCorrections{Cells: map[int]map[int]string{}}}
		read := func() {
			var err error
			r.Table, err = inventory.ReadTable([]byte(table), r.corrections)
			require.NoError(t, err)
		}
		read()
		require.Equal(t, "1,500", r.firstAmbiguous()[0])
		r.resolveSeparator(isDecimal)
		read()
		for i, row := range r.Table.Rows {
			assert.Equal(t, -1, flaggedCell(row), row.Name)
			expected, _ := units.ParseRate(want[i])
			actual, _ := units.ParseRate(row.Settings[0].Value)
			assert.Equal(t, expected.Text(), actual.Text(), row.Name)
		}
	}
}
