//go:build !js

package calc_test

import (
	"encoding/json"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const module = "github.com/partsize/partsize"

// impure is what no package under calc may import: the model has no I/O, clock or unseeded randomness, and knows no user
// interface. Equal input gives an equal result on every platform.
const impure = " -os -net -syscall -unsafe -log -crypto/rand -math/rand -app -cmd -github.com/maxence-charriere" +
	" -go.yaml.in -github.com/hashicorp"

// utility is what the general-purpose packages may import.
const utility = "*" + impure + " -time -calc calc/internal/base/textfmt"

// goApp is the user interface framework.
const goApp = " -github.com/maxence-charriere"

// importRules limit what each package of the module may import directly. A rule applies to its path and to the packages
// below it; the first rule that matches counts. In a list, * allows everything, a name allows that package, and -name
// forbids every package whose path starts with name. The last matching word counts.
//
// Do not widen a rule to make a build pass; see docs/dev/architecture.md.
var importRules = []struct{ path, may, why string }{
	{"calc/kafkaconf", "*" + impure, "reads the bytes it is given, and uses package time only to parse dates"},
	{"calc/trace", "*" + impure + " -time math/rand/v2", "draws random scenarios from a seed, with a named generator"},
	{"calc/internal/base/testsize", "os", "only tests import it, and it reads one environment variable"},
	{"calc/internal/base/chunked", utility, "utilities know nothing of Kafka"},
	{"calc/internal/base/figure", utility + " calc/internal/base/intmath", "the grammar of figures knows no settings"},
	{"calc/internal/base/intmath", utility, "utilities know nothing of Kafka"},
	{"calc/internal/base/memo", utility, "utilities know nothing of Kafka"},
	{"calc/internal/base/parallel", utility, "utilities know nothing of Kafka"},
	{"calc/internal/base/private", utility, "utilities know nothing of Kafka"},
	{"calc/internal/input/strictjson", utility, "utilities know nothing of Kafka"},
	{"calc/internal/base/textfmt", utility, "utilities know nothing of Kafka"},
	{"calc/internal/input/snapshot", "*" + impure + " -time -calc calc/units calc/internal/base/intmath calc/internal/input/strictjson calc/internal/base/textfmt", "a stored format depends on no model"},
	{"calc/internal/input/shell", "*" + impure + " -calc calc/units calc/internal/base/intmath", "reads lines, and uses package time only to parse dates"},
	{"calc/internal/input/observe", "*" + impure, "reads the bytes it is given, and uses package time only to parse dates"},
	{"calc/internal/model/traffic", "*" + impure + " -time -calc calc/units calc/internal/base/intmath", "forecasts a series, and knows no snapshot"},
	{"calc/internal/model/estimate", "*" + impure + " -time -calc calc/units calc/internal/base/intmath calc/internal/input/snapshot calc/internal/model/traffic", "estimates are functions of a snapshot alone"},
	{"calc/internal/question/scan", "*" + impure, "is a function of a snapshot, and uses package time only to print dates"},
	{"calc/internal/output/format", "*" + impure + " -time -calc calc/units calc/internal/base/intmath calc/internal/base/textfmt", "formats quantities, and knows no answer"},
	{"calc/internal/model/usage", "*" + impure + " -time -calc calc/units calc/sim calc/placement calc/internal/base/intmath calc/internal/base/memo calc/internal/base/parallel calc/internal/model/balance calc/internal/model/hashorder calc/internal/model/measured calc/internal/model/reassign calc/internal/model/striped", "adds up simulated sizes, and reads no input"},
	{"calc/internal/output/render", "*" + impure + " -time -calc/internal/model/usage -calc/internal/model/cluster -calc/internal/input/scenario -calc/inventory", "writes results, and calculates none"},
	{"calc/internal/question/solver", "*" + impure + " -time -calc/inventory -calc/link -calc/kafkaconf", "takes its input from package scenario"},
	{"calc/internal/model/infer", "*" + impure + " -time -calc/inventory -calc/link -calc/internal/model/cluster", "knows one topic's settings and size"},
	{"calc/units", "*" + impure + " -time -calc calc/internal/base/figure calc/internal/base/intmath calc/internal/base/textfmt", "quantities know nothing of logs or settings"},
	{"calc/sim", "*" + impure + " -time -calc calc/units calc/internal/base/chunked calc/internal/base/intmath calc/internal/base/textfmt", "the engine takes resolved settings"},
	{"calc", "*" + impure + " -time", "the model is a pure function"},
	{"app/internal/ui", "* -calc calc/link -cmd -app/internal/engine", "the page draws view data and never simulates"},
	{"app/internal/engine", "* -cmd -syscall/js -app/internal/ui -app/internal/browser" + goApp, "runs in a worker, and natively in tests"},
	{"app/internal/store", "* -cmd -app/internal/ui -app/internal/engine" + goApp, "holds the page's state, and is tested natively"},
	{"app/internal/view", "* -cmd -app" + goApp, "plain data that crosses the worker boundary"},
	{"app", "* -cmd -go.yaml.in -github.com/hashicorp", "the YAML and HCL parsers are in a separate program"},
	{"cmd/catalogue", "* -app -calc", "reads the sources, and runs none of them"},
	{"cmd/site", "*", "writes the site, and prerenders the page with go-app"},
	{"cmd/wasm", "*", "the programs that run in the browser"},
	{"cmd/partsize/formats", "* -os -net -app -cmd/partsize/internal/collect -github.com/twmb" + goApp, "reads the bytes it is given, in the CLI and in the browser"},
	{"cmd", "* -app" + goApp, "commands have no page in them"},
}

// Direct imports only: fmt itself imports os.
func TestImportRules(t *testing.T) {
	out, err := exec.Command("go", "list", "-json=ImportPath,Imports", module+"/...").Output()
	require.NoError(t, err)
	packages := 0
	for decoder := json.NewDecoder(strings.NewReader(string(out))); ; packages++ {
		var p struct {
			ImportPath string
			Imports    []string
		}
		if err := decoder.Decode(&p); err == io.EOF {
			break
		} else {
			require.NoError(t, err)
		}
		path := strings.TrimPrefix(p.ImportPath, module+"/")
		if strings.HasPrefix(path, "build/") {
			continue
		}
		rule := slices.IndexFunc(importRules, func(r struct{ path, may, why string }) bool {
			return r.path == path || strings.HasPrefix(path, r.path+"/")
		})
		if !assert.GreaterOrEqual(t, rule, 0, "%s has no row in importRules", path) {
			continue
		}
		r := importRules[rule]
		for _, name := range p.Imports {
			assert.True(t, allowed(r.may, strings.TrimPrefix(name, module+"/")), "%s imports %s: %s", path, name, r.why)
		}
	}
	assert.GreaterOrEqual(t, packages, 6)
}

// What reads, models or decides must not depend on what presents its results, not even indirectly.
func TestNothingDependsOnItsPresentation(t *testing.T) {
	out, err := exec.Command("go", "list", "-deps", "./internal/input/...", "./internal/model/...", "./internal/question/...").Output()
	require.NoError(t, err)
	dependencies := strings.Fields(string(out))
	require.Contains(t, dependencies, module+"/calc/internal/question/why")
	for _, name := range []string{"answer", "card", "chart", "export", "report", "scene"} {
		assert.NotContains(t, dependencies, module+"/calc/"+name)
	}
}

// allowed reports whether a list of names of importRules allows a package.
func allowed(list, name string) bool {
	may := false
	for _, word := range strings.Fields(list) {
		switch {
		case word == "*" || word == name:
			may = true
		case strings.HasPrefix(word, "-") && strings.HasPrefix(name, word[1:]):
			may = false
		}
	}
	return may
}

// Kafka's rules use whole numbers. Floats are for pixels (the packages that draw) and for expected values (files named *expected*).
func TestNoFloats(t *testing.T) {
	err := filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") || mayUseFloats.MatchString(filepath.ToSlash(path)) {
			return err
		}
		text, err := os.ReadFile(path)
		assert.NotRegexp(t, `\bfloat(32|64)\b`, string(text), path)
		return err
	})
	assert.NoError(t, err)
}

var mayUseFloats = regexp.MustCompile(`^(report|chart|internal/output/(logview|diskview|svgtext))/|expected`)
