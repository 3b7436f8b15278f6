package main

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// smallTerminal is the usual height of a terminal, in lines.
const smallTerminal = 24

// TestEverydayScreens records the first screens of ordinary questions, so that the diff of a change shows its effect on most
// users. The first line of each golden file is its command. To add a question, write that line and run make update.
func TestEverydayScreens(t *testing.T) {
	t.Chdir("testdata/everyday")
	files, err := filepath.Glob("*.golden")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	var scrolling []string
	for _, file := range files {
		t.Run(strings.TrimSuffix(file, ".golden"), func(t *testing.T) {
			command, _, _ := strings.Cut(readPage(t, file), "\n")
			args, found := strings.CutPrefix(command, "$ partsize ")
			require.True(t, found, "the first line must be a command")

			exit, screen, warnings := runIn(t, strings.Fields(args)...)
			requireCurrent(t, file, fmt.Sprintf("%s\n%s%s[exit code %d]\n", command, screen, warnings, exit))
			if strings.Count(screen+warnings, "\n") > smallTerminal {
				scrolling = append(scrolling, file)
			}
		})
	}
	assert.LessOrEqual(t, len(scrolling), len(files)/10, "nine of ten screens must fit a small terminal: %v", scrolling)
}
