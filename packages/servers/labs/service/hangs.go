//go:build go1.27

package main

// This file deals with goroutines that never rest, and with those that never wake up.

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"lab/barksim"
)

const (
	// Loops are interrupted after this many iterations within an instant. Only reading the clock takes time.
	maxIterations = 2000
	instant       = 100 * time.Microsecond
	interruption  = 10 * time.Millisecond
	// A loop that is interrupted this often is reported.
	maxInterruptions = 50

	// A server that makes this many calls within stormWindow has its calls delayed for the next second. The lab's
	// unreliable network delays them by up to as much.
	stormCalls  = 100
	stormWindow = 100 * time.Millisecond
	stormDelay  = 25 * time.Millisecond
	// A server that is slowed down this often is reported.
	maxStorms = 5

	// Computing takes no virtual time, so a lock that is held this long is waiting for something.
	maxWait     = 100 * time.Millisecond
	maxMakeTime = 4 * time.Second
	maxPlaces   = 6

	// Go has to stop an infinite recursion before V8 does, because only Go can name the line.
	maxStackBytes = 512 << 10
)

var (
	iterations    int
	countedSince  time.Time
	interruptions = map[string]int{}
	// The loops that we have put to sleep, perhaps while they hold the lock.
	interruptedLoops int
)

// countIteration runs at the start of each iteration of the student's loops. WebAssembly has one thread and no
// preemption, so a loop that spins until another goroutine acts would otherwise never end.
func countIteration(place string) {
	if iterations++; iterations < maxIterations {
		return
	}
	iterations = 0
	if now := time.Now(); now.Sub(countedSince) > instant {
		countedSince = now
		return
	}
	if interruptions[place]++; interruptions[place] == maxInterruptions {
		barksim.Warn("busy loop at "+place, "the loop keeps running without waiting. Add a sleep or a sync.Cond")
	}
	// Several loops that wake up together would look like one that never ends.
	interruptedLoops++
	time.Sleep(interruption/2 + rand.N(interruption))
	interruptedLoops--
}

var storm struct {
	calls, count         int
	windowEnd, calmUntil time.Time
}

// dampStorm runs before each call. A loop that retries at once sends thousands of messages per virtual second, so the
// run would use up its CPU time before it could show whether the loop ever ends.
func dampStorm(method string) {
	now := time.Now()
	if now.After(storm.windowEnd) {
		storm.calls = 0
		storm.windowEnd = now.Add(stormWindow)
	}
	if now.Before(storm.calmUntil) {
		time.Sleep(stormDelay)
	} else if storm.calls++; storm.calls == stormCalls {
		storm.calmUntil = now.Add(time.Second)
		if storm.count++; storm.count == maxStorms {
			text := "there are over a thousand calls a second, including %s. Look for a retry without a pause"
			barksim.Warn("RPC storm", fmt.Sprintf(text, method))
		}
	}
}

// isLockStuck is true while the watchdog has been waiting too long.
var isLockStuck bool

// newWatchdog returns a function that runs code which takes Raft's lock. While that takes too long, and not because of
// us, it exposes where the goroutines are.
func newWatchdog() func(takeLock func()) {
	barksim.Expose("blockedAt", nil)
	var timer *time.Timer
	timer = time.AfterFunc(maxWait, func() {
		if savesInProgress+interruptedLoops > 0 {
			timer.Reset(maxWait)
			return
		}
		isLockStuck = true
		places := listWaits()
		barksim.Expose("blockedAt", places)
		text := "a goroutine may be waiting with Raft's lock held. They are at "
		barksim.Warn("GetState takes over 100 ms", text+strings.Join(places, ", "))
	})
	return func(takeLock func()) {
		timer.Reset(maxWait)
		takeLock()
		timer.Stop()
		if isLockStuck {
			isLockStuck = false
			barksim.Expose("blockedAt", nil)
		}
	}
}

// watchMake returns a function to call when Make has returned, and panics if that takes too long.
func watchMake() func() {
	hasReturned := false
	go func() {
		// Count short sleeps, because a paused server would overrun a long one.
		for range maxMakeTime / maxWait {
			if time.Sleep(maxWait); hasReturned {
				return
			}
		}
		panic("Make doesn't return. Goroutines are blocked at " + strings.Join(listWaits(), ", "))
	}()
	return func() { hasReturned = true }
}

// listWaits describes where the student's goroutines wait, as in "raft.go:80 (chan send)". Those that wait
// for a mutex come last, because one of the others holds it.
func listWaits() []string {
	stacks := make([]byte, 1<<20)
	stacks = stacks[:runtime.Stack(stacks, true)]
	pattern := regexp.MustCompile(`(?s)^goroutine \d+ \[([^\],]+).*?\n\tlab/raft/(\S+)`)
	places := []string{}
	for stack := range strings.SplitSeq(string(stacks), "\n\n") {
		stack, _, _ = strings.Cut(stack, "\ncreated by")
		if match := pattern.FindStringSubmatch(stack); match != nil {
			reason := match[1]
			if strings.Contains(stack, "labrpc.(*ClientEnd).Call(") {
				reason = "Call"
			}
			place := fmt.Sprintf("%s (%s)", match[2], reason)
			if !slices.Contains(places, place) {
				places = append(places, place)
			}
		}
	}
	slices.SortStableFunc(places, func(a, b string) int {
		return strings.Count(a, "Mutex") - strings.Count(b, "Mutex")
	})
	return places[:min(len(places), maxPlaces)]
}
