package brief

import "fmt"

// FitsWith labels a value with which the disks fit.
func FitsWith(value string) string { return fmt.Sprintf("Fits with %s", value) }

// SafeWith labels a value with which no remote data is at risk.
func SafeWith(value string) string { return fmt.Sprintf("Safe with %s", value) }
