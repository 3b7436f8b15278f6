// Package core has the table of settings, and the model of one topic: its workload, its worst case and the metadata check.
package core
