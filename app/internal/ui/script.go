package ui

import (
	"fmt"

	"github.com/partsize/partsize/app/internal/view"
)

// The commands that run collect.sh.
//
//text:no
const (
	sshCommand        = "ssh kafka-1 sudo sh < collect.sh > kafka-1.txt"
	kubernetesCommand = "kubectl exec -i kafka-0 -- sh < collect.sh > kafka-0.txt"
	dockerCommand     = "docker exec -i kafka sh < collect.sh > kafka.txt"
)

// Script draws the links to collect.sh, the commands that run it, and the live scan for people without a shell.
func (p *Page) Script() Node {
	way := func(label, command string, note ...any) Node {
		return El("div", El("dt", label), El("dd", p.Commands(fmt.Sprintf("the command for %s", label), command), When(note != nil, El("p.cap", note))))
	}
	return El("div.script",
		El("p.also", El("a.save", Attrs{"href", view.ScriptName, "download", view.ScriptName}, fmt.Sprintf("Save %s", view.ScriptName)),
			Anchor(view.ScriptName, "Read the script"), Anchor("docs/scan-reference.html#options-of-collectsh", "Options")),
		El("dl",
			way("SSH", sshCommand),
			way("Kubernetes", kubernetesCommand, "Kafka's tools need about 400 MB of free memory in the pod."),
			way("Docker", dockerCommand),
			way("Live scan", ScanCommand, view.Sprintf("This needs no shell on a broker. Drop %s on this page.", view.Code(snapshotName)), " ",
				Anchor("docs/install.html", "Install the CLI"))))
}
