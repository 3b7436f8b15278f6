// Package shell is the frame around the views: the header, the footer, the dialogs, the address bar,
// and the routing of events.
//
// # Typing
//
// typing.go gives a plain number its unit, so the views, the link and the saved plan only see 50MB/s. web/host.js leaves 50 in the field
// until the user leaves it, and shows the reading on its border.
//
// An error appears at its field, without the key. The notices have only the errors that no field shows, so a view builds its form first.
// An answer for other input than the visible one has the class "old", and shows none of its errors.
//
// A new problem is not shown while the user types or clicks. It waits for a pause of one second, for Enter, for the user to leave the
// field, or for the end of the click. A view reports each problem that it draws with Page.NoteProblem. If one is new, held.go keeps the
// last render on screen, and greys its answer. Such a render must open no fold (Page.HoldsProblems).
//
// TestOneEditOfAnExampleHasAnAnswer changes each visible control of each example, without a browser. With -v, it prints the answers.
package shell
