// Command dist writes the release packages: the site as an archive, the CLI for each platform, and
// their SHA-256 checksums. Run it with make dist, which builds the site first.
//
// Archives have the date of the commit and no owners, so the same commit produces the same checksums.
package main

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

const allPlatforms = "linux/amd64,linux/arm64,darwin/amd64,darwin/arm64,windows/amd64,windows/arm64"

func main() {
	site := flag.String("site", "dist", "the `DIR` of the built site")
	out := flag.String("out", "build/release", "the `DIR` to write the packages to")
	version := flag.String("version", "dev", "the `VERSION` in the file names")
	platforms := flag.String("platforms", allPlatforms, "comma-separated `OS/ARCH` pairs to build the CLI for")
	flag.Parse()
	if err := run(*site, *out, *version, strings.Split(*platforms, ",")); err != nil {
		fmt.Fprintln(os.Stderr, "dist:", err)
		os.Exit(1)
	}
}

func run(site, out, version string, platforms []string) error {
	if _, err := os.Stat(filepath.Join(site, "index.html")); err != nil {
		return fmt.Errorf("no site in %s; run make site: %w", site, err)
	}
	date, err := releaseDate(".", os.Stderr)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	var checksums strings.Builder
	write := func(name, extension string, files []file) error {
		archive, err := archivers[extension](name, files, date)
		if err != nil {
			return err
		}
		path := filepath.Join(out, name+extension)
		fmt.Fprintf(&checksums, "%x  %s\n", sha256.Sum256(archive), name+extension)
		fmt.Println(path)
		return os.WriteFile(path, archive, 0o644)
	}

	files, err := readFiles(site, ".")
	if err != nil {
		return err
	}
	if err := write("partsize_"+version+"_site", ".tar.gz", files); err != nil {
		return err
	}
	for _, platform := range platforms {
		goos, goarch, ok := strings.Cut(platform, "/")
		if !ok {
			return fmt.Errorf("invalid platform %q; use OS/ARCH, such as linux/amd64", platform)
		}
		program, extension := "partsize", ".tar.gz"
		if goos == "windows" {
			program, extension = "partsize.exe", ".zip"
		}
		files, err := cliFiles(program, goos, goarch)
		if err != nil {
			return err
		}
		if err := write(strings.Join([]string{"partsize", version, goos, goarch}, "_"), extension, files); err != nil {
			return err
		}
	}
	return os.WriteFile(filepath.Join(out, "SHA256SUMS"), []byte(checksums.String()), 0o644)
}

// cliFiles builds the CLI for one platform and returns it with the README and the licences.
func cliFiles(program, goos, goarch string) ([]file, error) {
	temp, err := os.MkdirTemp("", "partsize-dist")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(temp)
	path := filepath.Join(temp, program)
	env := append(os.Environ(), "GOOS="+goos, "GOARCH="+goarch, "CGO_ENABLED=0")
	if _, err := goCommand(env, "build", "-trimpath", "-ldflags=-s -w", "-o", path, "./cmd/partsize"); err != nil {
		return nil, err
	}
	binary, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	notices, err := dependencyLicences(env)
	if err != nil {
		return nil, err
	}
	documents, err := readFiles(".", "README.md", "LICENSE")
	return append(documents, file{"THIRD-PARTY-LICENSES", notices, 0o644}, file{program, binary, 0o755}), err
}

// dependencyLicences concatenates the licence and notice files of the modules linked into the CLI.
func dependencyLicences(env []string) ([]byte, error) {
	modules, err := goCommand(env, "list", "-deps", "-f", "{{with .Module}}{{if not .Main}}{{.Path}} {{.Dir}}{{end}}{{end}}", "./cmd/partsize")
	if err != nil {
		return nil, err
	}
	var text []byte
	seen := map[string]bool{}
	for line := range strings.Lines(modules) {
		module, dir, ok := strings.Cut(strings.TrimSpace(line), " ")
		if !ok || seen[module] {
			continue
		}
		seen[module] = true
		licences, _ := fs.Glob(os.DirFS(dir), "LICEN[CS]E*")
		if len(licences) == 0 {
			return nil, fmt.Errorf("module %s has no licence file", module)
		}
		notices, _ := fs.Glob(os.DirFS(dir), "NOTICE*")
		files, err := readFiles(dir, append(licences, notices...)...)
		if err != nil {
			return nil, err
		}
		for _, f := range files {
			text = fmt.Appendf(text, "== %s: %s\n\n%s\n", module, f.name, f.content)
		}
	}
	return text, nil
}

func goCommand(env []string, args ...string) (string, error) {
	cmd := exec.Command("go", args...)
	cmd.Env, cmd.Stderr = env, os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w", strings.Join(args, " "), err)
	}
	return string(out), nil
}
