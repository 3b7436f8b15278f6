package main

// language is that of the site. cmd/catalogue puts a translation's in its place.
const language = "en" //text:no

// text is the words of the site that no program draws. Scripts and fixed pages name them as {{stopped}}.
var text = map[string]string{
	"description": "How many bytes an Apache Kafka partition puts on disk, when, and why.",
	"author":      "The Partsize authors",
	"starting":    "Starting the engine: {progress} %",
	"frame":       "Disk use of a Kafka partition",

	"stopped":  "The engine has stopped working: what you see no longer changes.",
	"unloaded": "The engine could not be loaded ({why}): what you see is the default scenario.",
	"noWasm":   "this browser has no WebAssembly, or it is switched off",
	"kept":     "The scenario is in the address and is kept.",
	"reload":   "Reload",
	"defaults": "Start with the defaults",

	"rules":      "What managed Kafka services reserve, refuse and delete: Partsize",
	"rulesAbout": "The limits of managed Kafka services that decide over disks, each with its source.",
	"rulesSkip":  "Skip to the rules",
	"views":      "Views",
	"calculator": "Calculator",

	"notFound": "Not found: Partsize",
	"noPage":   "There is no such page",
	"onePage":  "Partsize is one page; what it shows is in the part of the address after the #.",
	"where":    "It may be [here](./), or [one level up](../).",
}
