// Package problem poses a sizing question: it chooses what to solve for, checks the input, and fills in the defaults.
//
// Start at [Pose]. Only its poser changes a [Problem], whose fields are private. To try something else, ask variants.go for another problem.
//
//   - problem.go has the types, fields.go their readers, and input.go what is read from [scenario.Input].
//   - target.go decides what to solve for, and varied.go which topics get that value. Each unknown_*.go has the rules of one target.
//   - steps.go removes the steps that would replace the solved value.
//   - held.go keeps a topic at today's value, although a change raises it.
//   - throughput.go asks for a missing throughput, and compacted.go for missing keys.
//   - service.go has what a managed service changes, and headroom.go how much of a disk may be used.
//   - settings.go writes a value as the user must enter it, and retention_keys.go chooses its key.
package problem
