package brief

import "github.com/partsize/partsize/calc"

// OnlyUntil limits the effect of a fix to the simulated time, after which usage keeps rising. 0 changes nothing.
func (f Fix) OnlyUntil(end calc.Millis) Fix {
	if end > 0 && f.Effect != "" {
		f.Until = end
		f.Effect = Words{}.Join(": ", OnlyUntil(end), Text(f.Effect)).String()
	}
	return f
}
