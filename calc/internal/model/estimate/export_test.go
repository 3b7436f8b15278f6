package estimate

var SizeOf = sizeOf
