package view

import "github.com/partsize/partsize/calc/answer"

// ListsDisks reports whether a used space has the percentage of each disk.
func ListsDisks(used string) bool { return answer.ListsDisks(used) }
