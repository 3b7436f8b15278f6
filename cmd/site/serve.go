package main

import (
	"fmt"
	"net"
	"net/http"
	"os"
	"strings"
	"time"
)

// serve serves dir on address under prefix, until it is ended. It prints the
// page's address once it answers.
func serve(dir, address, prefix string) error {
	if prefix = "/" + strings.Trim(prefix, "/") + "/"; prefix == "//" {
		prefix = "/"
	}
	if _, err := os.Stat(dir + "/index.html"); err != nil {
		return fmt.Errorf("-out %s: there is no site in it; give -wasm FILE to write one", dir)
	}
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return fmt.Errorf("-serve %s: %w; choose another port, as in make run PORT=9000", address, err)
	}
	fmt.Print(announcement(listener.Addr().(*net.TCPAddr), prefix))
	server := &http.Server{Handler: newHost(dir, prefix), ReadHeaderTimeout: 10 * time.Second}
	return server.Serve(listener)
}

// announcement says where the page is, and who can reach it. make run listens on every interface, because containers need that.
func announcement(address *net.TCPAddr, prefix string) string {
	text := fmt.Sprintf("serving http://localhost:%d%s\n", address.Port, prefix)
	if !address.IP.IsLoopback() {
		text += "Other machines on your network can reach this port too. Press Ctrl+C to stop.\n"
	}
	return text
}
