// Command site writes the static site, and serves it as GitHub Pages would.
//
//	site -wasm build/app.wasm -reader build/reader.wasm -out dist   write the site
//	site -out dist -serve :8080 -prefix /x/                         serve what is in dist
//
// The site is the calculator and its manual. It runs unchanged at any address, because every URL in it is relative.
// Nothing in it depends on the time or on the machine, so two builds of one commit are equal, byte for byte.
package main

import (
	"flag"
	"fmt"
	"os"
)

func main() {
	var (
		o      options
		listen string
		prefix string
	)
	flag.StringVar(&o.wasm, "wasm", "", "the page's WebAssembly `FILE`, built from ./cmd/wasm")
	flag.StringVar(&o.reader, "reader", "", "the WebAssembly `FILE` that reads YAML and Terraform, built from ./cmd/wasm/reader")
	flag.StringVar(&o.web, "web", "web", "the `DIR` of styles, scripts and the service worker's template")
	flag.StringVar(&o.out, "out", "dist", "the `DIR` to write to, or to serve")
	flag.StringVar(&listen, "serve", "", "serve the site on `ADDRESS`, for example :8080; with -wasm, write it first")
	flag.StringVar(&prefix, "prefix", "/", "the `PATH` to serve the site under")
	flag.Parse()

	if err := run(o, listen, prefix, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "site:", err)
		os.Exit(1)
	}
}

// run writes the site if there is a wasm, then serves it if there is an
// address.
func run(o options, listen, prefix string, rest []string) error {
	if len(rest) > 0 {
		return fmt.Errorf("unexpected argument %q; see site -help", rest[0])
	}
	if o.wasm == "" && listen == "" {
		return fmt.Errorf("nothing to do: use -wasm FILE to write the site, -serve ADDRESS to serve it, or both")
	}
	if o.wasm != "" {
		version, err := build(o)
		if err != nil {
			return err
		}
		fmt.Printf("wrote %s, version %s\n", o.out, version)
	}
	if listen != "" {
		return serve(o.out, listen, prefix)
	}
	return nil
}
