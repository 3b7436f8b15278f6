package estimate_test

import _ "github.com/partsize/partsize/calc/internal/base/testseed"
