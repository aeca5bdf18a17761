//go:build go1.27

package main

// This file calls Start, on every server and whether or not it leads.

import (
	"fmt"
	"math/rand/v2"
	"time"

	"lab/barksim"
)

const (
	maxFinalPauseMillis = 200
	silenceMillis       = 1000
)

type client struct {
	rf       server
	name     string
	promised map[string]int // The index that Start returned for each command that it accepted.

	silentUntilMillis int64
}

// run starts commands at random times.
func (c *client) run() {
	for options.PauseMillis > 0 {
		// The run ends once a command from after the faults is applied, so don't keep it waiting.
		longest := max(options.FaultsEndMillis-elapsedMillis(), 0) + 1 + rand.Int64N(maxFinalPauseMillis)
		time.Sleep(time.Duration(min(1+rand.Int64N(2*options.PauseMillis), longest)) * time.Millisecond)
		c.startBurst()
	}
}

// onElected gives half of all leaders a command at once, so that even a short term leaves an entry behind. Some others
// get none for a while, so they only have entries from earlier terms to replicate. Figure 8 of the paper needs both.
func (c *client) onElected() {
	if choice := rand.IntN(10); choice < 5 && options.PauseMillis > 0 {
		c.startBurst()
	} else if choice >= 7 {
		c.silentUntilMillis = max(c.silentUntilMillis, min(elapsedMillis()+silenceMillis, options.FaultsEndMillis))
	}
}

// startBurst starts one to three commands. A command such as "n2a-1500" names the server, the position in the burst,
// and the millisecond of the run.
func (c *client) startBurst() {
	now := elapsedMillis()
	if now < c.silentUntilMillis {
		return
	}
	c.silentUntilMillis = now + 1 // Keeps the commands unique.
	for _, letter := range "abc"[:max(1, rand.IntN(8)-4)] {
		command := fmt.Sprintf("%s%c-%d", c.name, letter, now)
		c.start(command)
	}
}

func (c *client) start(command string) {
	index, term, isLeader := c.rf.Start(command)
	if !isLeader {
		return
	}
	c.promised[command] = index
	if elapsedMillis() >= options.FaultsEndMillis {
		barksim.Expose("hasAcceptedAfterFaults", true)
	}
	barksim.Expose("acceptedInTerm", term)
}
