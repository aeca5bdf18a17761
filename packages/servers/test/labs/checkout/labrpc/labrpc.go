// Package labrpc stands in for the lab's package. It only has the names that barksim relies on.
package labrpc

type ClientEnd struct {
	endname interface{}
}

func (e *ClientEnd) Call(method string, args, reply interface{}) bool {
	panic("barksim should have replaced this method")
}
