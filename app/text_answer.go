package app

// answerText is the words of the answer; see [text].
var answerText = struct {
	how, drag, binds, still, rest string
	worst, indexes, allFiles      string
	openFiles, openFile, maps     string
	noBound, record               string
	cleaned                       string
}{
	how: "How the figure comes about", drag: "Drag it, step it with the arrow keys, or type", binds: "What binds:", rest: "What binds, and more figures",
	still: "Half or twice the value changes nothing for ",
	worst: "Worst case of records", indexes: "Indexes, snapshots", allFiles: "as ls counts, all files: ",
	openFiles: " open files, ", openFile: " open file, ", maps: " memory maps, at most", noBound: "none", record: "whenever checks fall; indexes come on top",
	cleaned: "while the cleaner keeps up",
}
