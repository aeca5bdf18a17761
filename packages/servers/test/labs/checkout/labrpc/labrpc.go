// Package labrpc stands in for the lab's package. It only has the names that barksim relies on.
package labrpc

import "reflect"

type ClientEnd struct {
	endname  interface{}
	argsType reflect.Type
}

func (e *ClientEnd) Call(method string, args, reply interface{}) bool {
	e.argsType = reflect.TypeOf(args)
	panic("barksim should have replaced this method")
}
