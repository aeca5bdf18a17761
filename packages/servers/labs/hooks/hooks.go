//go:build go1.27

// Package hooks holds the functions that ../compiler makes the student's code call. The service sets the variables.
package hooks

import "os"

// Call replaces the body of labrpc's ClientEnd.Call.
var Call func(peer int, serviceMethod string, args, reply any) bool

// CountIteration runs in every iteration of a loop. Loops in init functions run before the service has started.
var CountIteration = func(place string) {}

// AfterPersisterCall runs whenever one of a persister's methods returns.
var AfterPersisterCall = func() {}

// Candidates has a nil pointer to each type with a Start method, which may be the Raft. This only affects speed.
var Candidates []any

func AddCandidate(pointer any) { Candidates = append(Candidates, pointer) }

// The rest of this file stands in for functions that don't work in a WebAssembly node.

// Notify ignores signals, which Go would wait for with a busy loop. The lab's tester has listened for them since 2025.
func Notify(chan<- os.Signal, ...os.Signal) {}

// Create returns the standard error stream. We assume that a solution only writes files for its debug output.
func Create(name string) (*os.File, error) { return os.NewFile(2, name), nil }

func CreateTemp(_, pattern string) (*os.File, error)               { return Create(pattern) }
func OpenFile(name string, _ int, _ os.FileMode) (*os.File, error) { return Create(name) }
func Mkdir(string, os.FileMode) error                              { return nil }
func MkdirAll(string, os.FileMode) error                           { return nil }
func Remove(string) error                                          { return nil }
func RemoveAll(string) error                                       { return nil }
