package app

// placeText is the words about views.
var placeText = struct{ away, unknown string }{
	unknown: "The link names a view that is not there, “%s”. This is the partition's.",
	away:    "The view %s could not be loaded. It needs the network once; this is the partition's view of the same scenario.",
}
