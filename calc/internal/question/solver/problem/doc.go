// Package problem poses a sizing question: it chooses what to solve for, checks the input, and fills in the defaults.
//
// Start at [Pose]. Only it and the unexported methods that it calls change a [Problem]. Whoever wants to try something else asks for
// another problem, from variants.go.
//
//   - problem.go has the types, and input.go what is read from [scenario.Input].
//   - target.go decides what to solve for, and varied.go which topics get that value. steps.go removes the steps that would replace it.
//   - held.go keeps a topic at today's value, although a change raises it.
//   - throughput.go asks for a missing throughput, and compacted.go for missing keys.
//   - service.go has what a managed service changes, and headroom.go how much of a disk may be used.
//   - settings.go writes a value as the user must enter it.
package problem
