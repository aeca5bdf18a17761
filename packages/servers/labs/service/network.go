//go:build go1.27

package main

// This file carries labrpc's calls over the simulated network. The receiver only reads a message's "labrpc" field. The
// other fields repeat the arguments or the reply as JSON, for people to read.

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"math/rand/v2"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"time"

	"lab/barksim"
	"lab/labrpc"
)

const replySuffix = "Reply"

type network struct {
	peers []string
	ends  []*labrpc.ClientEnd

	lock     sync.Mutex
	service  reflect.Value            // Invalid until Make has returned.
	handlers map[string]reflect.Value // By method name.
	calls    map[string]chan encoded  // The channel for each call's reply, by call id.
}

func connect(peers []string) *network {
	n := &network{peers: peers, handlers: map[string]reflect.Value{}, calls: map[string]chan encoded{}}
	for peer := range peers {
		n.ends = append(n.ends, labrpc.BarksimEnd(peer))
	}
	labrpc.BarksimCall = n.call
	go func() {
		for message := range barksim.Messages {
			n.receive(message)
		}
	}()
	return n
}

// serve starts passing requests to the methods of service.
func (n *network) serve(service any) {
	n.lock.Lock()
	defer n.lock.Unlock()
	n.service = reflect.ValueOf(service)
}

// call returns false if no reply arrives in time. As in the lab, the handler can't start after that.
func (n *network) call(peer int, serviceMethod string, args, reply any) bool {
	deadline := elapsedMillis() + int64(options.CallTimeoutMillis)
	// A counter would start over after a restart, and match a reply from before it.
	id := strconv.FormatUint(rand.Uint64(), 36) + "@" + strconv.FormatInt(deadline, 10)
	replies := make(chan encoded, 1)
	n.lock.Lock()
	n.calls[id] = replies
	n.lock.Unlock()
	send(n.peers[peer], serviceMethod[strings.LastIndex(serviceMethod, ".")+1:], id, args)

	timeout := time.NewTimer(options.CallTimeoutMillis * time.Millisecond)
	defer timeout.Stop()
	select {
	case value := <-replies:
		decode(value, reply)
		return true
	case <-timeout.C:
		return false
	}
}

func (n *network) receive(message barksim.Message) {
	_, envelope, _ := bytes.Cut(message.JSON, []byte(`"labrpc":"`))
	envelope, _, _ = bytes.Cut(envelope, []byte(`"`))
	parts := strings.Split(string(envelope), " ")
	kind, id := parts[0], parts[1]
	value := encoded{fromBase64(parts[2]), fromBase64(parts[3])}

	n.lock.Lock()
	defer n.lock.Unlock()
	if replies, isReply := n.calls[id]; isReply && strings.HasSuffix(kind, replySuffix) {
		delete(n.calls, id)
		replies <- value
	} else if handler := n.findHandler(kind); handler.IsValid() && !hasExpired(id) {
		args := reflect.New(handler.Type().In(1))
		decode(value, args.Interface())
		go n.handle(handler, args.Elem(), func(reply any) { send(message.From, kind+replySuffix, id, reply) })
	}
}

func hasExpired(id string) bool {
	_, text, _ := strings.Cut(id, "@")
	deadline, err := strconv.ParseInt(text, 10, 64)
	check(err)
	return elapsedMillis() >= deadline
}

// findHandler returns an invalid value if Make hasn't returned yet, or if there is no such method.
func (n *network) findHandler(name string) reflect.Value {
	if _, isKnown := n.handlers[name]; !isKnown && n.service.IsValid() {
		method, _ := n.service.Type().MethodByName(name)
		n.handlers[name] = method.Func
	}
	return n.handlers[name]
}

func (n *network) handle(handler, args reflect.Value, respond func(reply any)) {
	reply := reflect.New(handler.Type().In(2).Elem())
	handler.Call([]reflect.Value{n.service, args, reply})
	respond(reply.Interface())
}

func send(to, kind, id string, value any) {
	message := append(make([]byte, 0, 1024), '{')
	// A value that JSON can't express is just not shown.
	if fields, err := json.Marshal(value); err == nil && bytes.HasPrefix(fields, []byte(`{"`)) {
		message = append(append(message, fields[1:len(fields)-1]...), ',')
	}
	gob := encode(value)
	message = append(message, `"labrpc":"`+kind+" "+id+" "...)
	message = append(base64.StdEncoding.AppendEncode(message, gob.types), ' ')
	message = append(base64.StdEncoding.AppendEncode(message, gob.value), '"')
	// This comes last, so that it wins if the value has a field with the same name.
	message = append(message, `,"type":"`+kind+`"}`...)
	barksim.Send(to, json.RawMessage(message))
}

func fromBase64(text string) []byte {
	decoded, err := base64.StdEncoding.DecodeString(text)
	check(err)
	return decoded
}
