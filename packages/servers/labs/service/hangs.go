//go:build go1.27

package main

// This file deals with goroutines that never block, and with those that never wake up.

import (
	"fmt"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"lab/barksim"
)

const (
	// Loops are interrupted after this many iterations in which no time has passed.
	maxIterations = 2000
	interruption  = 10 * time.Millisecond
	// A loop that is interrupted this often is reported.
	maxInterruptions = 50

	maxWait   = time.Second
	maxPlaces = 6
)

var (
	iterations    int
	countedSince  time.Time
	interruptions = map[string]int{}
)

// countIteration runs at the start of each iteration of the student's loops. WebAssembly has one thread and no
// preemption, so a loop that spins until another goroutine acts would otherwise never end.
func countIteration(place string) {
	if iterations++; iterations < maxIterations {
		return
	}
	iterations = 0
	if now := time.Now(); !now.Equal(countedSince) {
		countedSince = now
		return
	}
	if interruptions[place]++; interruptions[place] == maxInterruptions {
		barksim.Warn("busy loop at "+place, "the loop keeps running without waiting. Add a sleep or a sync.Cond")
	}
	time.Sleep(interruption)
}

// callWatched calls a function that takes Raft's lock. While that takes too long, it exposes where the goroutines are.
func callWatched(view func() any) any {
	isLate := false
	timer := time.AfterFunc(maxWait, func() {
		isLate = true
		barksim.Expose("blockedAt", listWaits())
	})
	result := view()
	timer.Stop()
	if isLate {
		barksim.Expose("blockedAt", nil)
	}
	return result
}

// listWaits describes where the student's goroutines wait, as in "raft.go:80 (chan send)". Those that wait
// for a mutex come last, because one of the others holds it.
func listWaits() []string {
	stacks := make([]byte, 1<<22)
	stacks = stacks[:runtime.Stack(stacks, true)]
	pattern := regexp.MustCompile(`(?s)^goroutine \d+ \[([^\],]+).*?\n\tlab/raft/(\S+)`)
	var places []string
	for stack := range strings.SplitSeq(string(stacks), "\n\n") {
		stack, _, _ = strings.Cut(stack, "\ncreated by")
		if match := pattern.FindStringSubmatch(stack); match != nil {
			place := fmt.Sprintf("%s (%s)", match[2], match[1])
			if !slices.Contains(places, place) {
				places = append(places, place)
			}
		}
	}
	slices.SortStableFunc(places, func(a, b string) int { return strings.Count(a, "Mutex") - strings.Count(b, "Mutex") })
	return places[:min(len(places), maxPlaces)]
}
