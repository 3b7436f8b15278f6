// Package sizing names the types of a solved question for the CLI and the page, which cannot import calc/internal/question/solver.
package sizing
