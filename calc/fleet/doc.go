// Package fleet names the types of a simulated cluster for the CLI and the page, which cannot import calc/internal/cluster.
package fleet
