// A replicated key-value store. Its leader serves PUT and GET at /keys/KEY on port 8000.
package main

import (
	"flag"
	"io"
	"log"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"
)

const requestTimeout = time.Second

func main() {
	id := flag.String("id", "", "this member's host name")
	members := flag.String("peers", "", "the host names of all members, separated by commas")
	electionTimeout := flag.Duration("election-timeout", 500*time.Millisecond, "the shortest wait for a leader")
	printsState := flag.Bool("print-state", false, "print the line for barksim's Raft kit")
	flag.Parse()

	var values sync.Map
	peers := slices.DeleteFunc(strings.Split(*members, ","), func(name string) bool { return name == *id })
	transport := StartTransport(peers)
	raft := StartRaft(Config{
		ID:              *id,
		Peers:           peers,
		ElectionTimeout: *electionTimeout,
		PrintsState:     *printsState,
		Send:            transport.Send,
		Apply: func(data string) {
			key, value, _ := strings.Cut(data, "=")
			values.Store(key, value)
		},
	}, OpenStorage())
	go transport.Listen(raft.Receive)

	http.HandleFunc("PUT /keys/{key}", func(response http.ResponseWriter, request *http.Request) {
		value, err := io.ReadAll(request.Body)
		if err != nil {
			http.Error(response, err.Error(), http.StatusBadRequest)
		} else if await(response, raft.Propose(request.PathValue("key")+"="+string(value))) {
			response.WriteHeader(http.StatusNoContent)
		}
	})
	http.HandleFunc("GET /keys/{key}", func(response http.ResponseWriter, request *http.Request) {
		if !await(response, raft.ConfirmRead()) {
			return
		}
		if value, exists := values.Load(request.PathValue("key")); exists {
			io.WriteString(response, value.(string))
		} else {
			http.NotFound(response, request)
		}
	})
	log.Fatal(http.ListenAndServe(":8000", nil))
}

// await waits for a request and reports whether it succeeded. If not, it sends an error response.
func await(response http.ResponseWriter, done <-chan bool) bool {
	select {
	case succeeded := <-done:
		if succeeded {
			return true
		}
		http.Error(response, "not the leader", http.StatusServiceUnavailable)
	case <-time.After(requestTimeout):
		http.Error(response, "no quorum", http.StatusServiceUnavailable)
	}
	return false
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[Value any](value Value, err error) Value {
	check(err)
	return value
}
