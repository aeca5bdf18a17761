package main

import (
	"encoding/json"
	"net"
	"sync/atomic"
	"time"
)

const (
	raftPort    = ":7000"
	peerTimeout = time.Second
	queueLength = 16
)

// Transport sends JSON messages over one TCP connection per peer. Delivery is not guaranteed.
type Transport map[string]*link

type link struct {
	queue chan Message
	// Whether the peer has sent anything since the last message to it.
	wasHeard atomic.Bool
}

func StartTransport(peers []string) Transport {
	t := Transport{}
	for _, peer := range peers {
		t[peer] = &link{queue: make(chan Message, queueLength)}
		go t[peer].deliver(peer + raftPort)
	}
	return t
}

// Send never blocks.
func (t Transport) Send(to string, message Message) {
	select {
	case t[to].queue <- message:
	default:
	}
}

func (t Transport) Listen(receive func(Message)) {
	listener := must(net.Listen("tcp", raftPort))
	for {
		go t.read(must(listener.Accept()), receive)
	}
}

func (t Transport) read(connection net.Conn, receive func(Message)) {
	defer connection.Close()
	decoder := json.NewDecoder(connection)
	for {
		var message Message
		if decoder.Decode(&message) != nil {
			return
		}
		t[message.From].wasHeard.Store(true)
		receive(message)
	}
}

// deliver reconnects after an error or a long silence, because TCP's retransmissions back off during a partition.
func (l *link) deliver(address string) {
	var connection net.Conn
	var expiry time.Time
	for message := range l.queue {
		if connection != nil && time.Now().Before(expiry) && json.NewEncoder(connection).Encode(message) == nil {
			if l.wasHeard.Swap(false) {
				expiry = time.Now().Add(peerTimeout)
			}
			continue
		}
		if connection != nil {
			connection.Close()
		}
		connection, _ = net.DialTimeout("tcp", address, peerTimeout)
		if connection != nil {
			expiry = time.Now().Add(peerTimeout)
			json.NewEncoder(connection).Encode(message)
		}
	}
}
