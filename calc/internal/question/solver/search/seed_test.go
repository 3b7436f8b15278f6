package search

import _ "github.com/partsize/partsize/calc/internal/base/testseed"
