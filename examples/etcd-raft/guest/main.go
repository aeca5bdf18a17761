// Command guest is a replicated key-value store built on etcd/raft. It runs in barksim as a WebAssembly node.
package main

import (
	"encoding/json"
	"time"

	"barksim"
)

func init() {
	barksim.Run(serve)
}

// main never runs, because the module is a library.
func main() {}

func serve(node barksim.Node) {
	records := make([]record, len(node.Records))
	for i, text := range node.Records {
		records[i] = parse[record](text)
	}
	s := startServer(node.Name, node.Peers, parse[options](node.Options), records)
	ticks := time.Tick(tickInterval)
	for {
		s.handleReadies()
		select {
		case <-ticks:
			s.node.Tick()
		case m := <-barksim.Messages:
			s.receive(m.From, parse[message](m.JSON))
		case <-s.syncs:
			s.synced()
		}
	}
}

func parse[Value any](text json.RawMessage) (value Value) {
	check(json.Unmarshal(text, &value))
	return value
}

// check turns an unexpected error into a panic, which barksim reports.
func check(err error) {
	if err != nil {
		panic(err)
	}
}
