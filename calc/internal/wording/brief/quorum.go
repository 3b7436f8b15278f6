package brief

// NoController is a controller that does not answer, with the brokers that do not answer either. Without a controller, nothing
// fences a dead broker, so the metadata still lists it.
type NoController Some

// Phrase says that the quorum may be lost.
func (n NoController) Phrase(w Words) Phrase {
	switch n.Count {
	case 0:
		return w.Say("the controller does not answer, so the quorum may be lost")
	case 1:
		return w.Say("the controller and broker %s do not answer, so the quorum may be lost", n.Names)
	}
	return w.Say("the controller and brokers %s do not answer, so the quorum may be lost", n.Names)
}
