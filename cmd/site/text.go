package main

// language is that of the site. cmd/catalogue puts a translation's in its place.
const language = "en" //text:no

// text holds the text of the scripts and the static pages, which refer to it as {{stopped}}.
var text = map[string]string{
	"description": "Simulates the disk usage of Apache Kafka partitions, topics and clusters, to the byte.",
	"author":      "The Partsize authors",
	"starting":    "Loading the simulator: {progress} %",
	"frame":       "Kafka disk usage",

	"waitingRule": "Kafka stores a partition as a row of segment files, and deletes only whole segments. The figures appear in a moment.",
	"linkWaits":   "The simulator is still loading. The link opens when it is ready, and your values are kept.",
	"refused":     "The simulator is still loading. Paste rows or drop files when it is ready.",
	"oldest":      "Oldest segment",
	"closed":      "Closed",
	"active":      "Active",
	"sketch":      "A sketch, not the result",
	"retention":   "Retention",

	"noScripts": "This calculator needs JavaScript.",
	"interact":  "Make interactive",
	"loading":   "Loading…",
	"retry":     "Retry",
	"notLoaded": "Could not load.",
	"noPicture": "Could not load {value}. Select it to try again.",
	"open":      "Open in Partsize",

	"stopped":  "The simulator has crashed, so the results no longer update.",
	"unloaded": "The simulator could not be loaded ({why}).",
	"cutOff":   "the download failed",
	"noWasm":   "WebAssembly is unavailable in this browser",
	"kept":     "Your scenario is saved in the address.",
	"reload":   "Reload",
	"defaults": "Start with the defaults",

	"rules":      "Storage limits of managed Kafka services: Partsize",
	"rulesAbout": "The storage limits of managed Kafka services, each with its source.",
	"rulesSkip":  "Skip to the limits",
	"views":      "Views",
	"calculator": "Calculator",

	"notFound": "Not found: Partsize",
	"noPage":   "Page not found",
	"onePage":  "Partsize is a single page. The scenario is in the part of the address after the #.",
	"where":    "Try [this directory](./) or [its parent](../).",

	"offline":      "Offline: Partsize",
	"notSaved":     "This page is not available offline",
	"savedPages":   "Only the pages that you have opened before are saved. Reload this page when you are online.",
	"worksOffline": "[The calculator](./) works offline.",
}
