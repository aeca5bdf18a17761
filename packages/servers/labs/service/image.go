//go:build go1.27

package main

// This file lets barksim run the init functions once for each server, and start every boot from an image of the result.
// See packages/processes/src/wasm/instances.ts.
//
// It uses private names of Go's runtime, but no struct layouts. If a release removes one that matters, either the
// linker or variablesAddress notices.

import (
	"encoding/json"
	"reflect"
	"sync"
	"unsafe"

	"lab/barksim"
	"lab/barksim/hooks"
)

const (
	// Most calls need this much stack, and growing it in steps is slow.
	stackBytes = 16 << 10
	// Go only gives that stack to a goroutine that it recycles.
	spareGoroutines = 48
)

//go:linkname startingStackSize runtime.startingStackSize
var startingStackSize uint32

//go:linkname endOfConstants runtime.epclntab
var endOfConstants byte

//go:linkname programBreak runtime.bloc
var programBreak uintptr

// A variable with a value is stored before those without one.
var withValue = 1

// variablesAddress returns nil if one of the variables isn't the runtime's. The linker would silently create it, with
// no value.
//
//go:wasmexport variables_address
func variablesAddress() unsafe.Pointer {
	address := unsafe.Pointer(&endOfConstants)
	if programBreak == 0 || mainThread == 0 || uintptr(address) > uintptr(unsafe.Pointer(&withValue)) {
		return nil
	}
	return address
}

//go:wasmexport break_address
func breakAddress() unsafe.Pointer { return unsafe.Pointer(&programBreak) }

// warmUp does the work that would otherwise follow each boot. Most of it fills the encoders' caches.
func warmUp() {
	for _, candidate := range hooks.Candidates {
		for method := range reflect.TypeOf(candidate).Methods() {
			if isHandler(method) {
				prepareCodec(method.Type.In(1))
				prepareCodec(method.Type.In(2))
			}
		}
	}
	for _, value := range []any{new(barksim.Node), &options, new(saved), new(mistakes), new([]string)} {
		text, err := json.Marshal(value)
		check(err)
		check(json.Unmarshal(text, value))
	}
	new(stateMachine).snapshot()

	startingStackSize = stackBytes
	var spares sync.WaitGroup
	for range spareGoroutines {
		spares.Go(func() {})
	}
	spares.Wait()
}

//go:wasmimport wasi_snapshot_preview1 random_get
func readRandom(buffer unsafe.Pointer, size int32) int32

//go:linkname nextRootNumber runtime.bootstrapRand
func nextRootNumber() uint64

//go:linkname rekeyRoot runtime.bootstrapRandReseed
func rekeyRoot()

//go:linkname seedFromRoot runtime.mrandinit
func seedFromRoot(thread *uintptr)

//go:linkname mainThread runtime.m0
var mainThread uintptr // Only its first word.

// reseed gives this boot its own random numbers. Go seeds each thread from a root generator. The root can't be seeded
// twice, so we skip a random count of its numbers and then rekey it from the next ones.
func reseed() {
	var entropy [16]byte
	readRandom(unsafe.Pointer(&entropy), int32(len(entropy)))
	for _, each := range entropy {
		for range each % 16 {
			nextRootNumber()
		}
		rekeyRoot()
	}
	seedFromRoot(&mainThread)
}
