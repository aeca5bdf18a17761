//go:build go1.27

// This command compiles a lab checkout to WebAssembly. It runs on the user's machine, in the folder with go.mod.
//
// It reads a request as JSON from standard input, and writes the module to standard output. Go's -overlay flag adds
// barksim's packages and hooks, so nothing in the checkout changes.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"syscall"
)

// The keys of a request's maps are paths in the module, such as raft/raft.go.
type request struct {
	Module  string
	Raft    string            // The name of Raft's folder.
	Sources map[string]string // The checkout's Go files, except for tests.
	Added   map[string]string // barksim's packages.
}

func main() {
	// Ctrl-C stops the compiler too, and we have to outlive it to remove the temporary folder.
	signal.Notify(make(chan os.Signal, 1), os.Interrupt, syscall.SIGTERM)
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run() error {
	var r request
	if err := json.NewDecoder(os.Stdin).Decode(&r); err != nil {
		return err
	}
	overlay, err := addHooks(r)
	if err != nil {
		return err
	}
	maps.Copy(overlay, r.Added)
	module, err := compile(overlay)
	if err != nil {
		return err
	}
	_, err = os.Stdout.Write(exportGlobals(module))
	return err
}

func compile(overlay map[string]string) ([]byte, error) {
	folder, err := os.MkdirTemp("", "barksim-lab-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(folder)
	overlayFile, err := writeOverlay(overlay, folder)
	if err != nil {
		return nil, err
	}

	output := filepath.Join(folder, "lab.wasm")
	build := exec.Command("go", "build", "-buildmode=c-shared", "-overlay="+overlayFile, "-o="+output,
		"-trimpath", "-buildvcs=false", // Every copy of the checkout has to give the same runs.
		"-ldflags=-checklinkname=0", // See image.go in the service.
		"./barksim/service")
	build.Env = append(os.Environ(), "GOOS=wasip1", "GOARCH=wasm", "GOTMPDIR="+folder)
	if messages, err := build.CombinedOutput(); err != nil {
		// Go names the overlay's copies, by an absolute or a relative path.
		copies := regexp.MustCompile(`(?m)^.*` + filepath.Base(folder) + `[/\\]`)
		return nil, errors.New(string(copies.ReplaceAll(messages, nil)))
	}
	return os.ReadFile(output)
}

// writeOverlay saves the files in folder, and returns the path of the list that -overlay expects.
func writeOverlay(overlay map[string]string, folder string) (string, error) {
	replaced := map[string]string{}
	for name, text := range overlay {
		file := filepath.Join(folder, name)
		replaced[name] = file
		err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(text), 0o600))
		if err != nil {
			return "", err
		}
	}
	list, err := json.Marshal(map[string]any{"Replace": replaced})
	file := filepath.Join(folder, "overlay.json")
	return file, errors.Join(err, os.WriteFile(file, list, 0o600))
}
