//go:build go1.27

package main

// This file encodes arguments and replies with gob, as the lab does, so unexported fields and zero values aren't sent.
//
// A gob stream describes each type once, but messages get lost, so each one has to repeat the description. Writing and
// parsing it takes far longer than the value does. So we keep the encoders and decoders that have already seen it.

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"strings"
	"sync"

	"lab/barksim"
)

// An encoded value is a complete gob stream when its two parts are joined.
type encoded struct {
	types []byte // Empty if the descriptions are mixed into value.
	value []byte
}

type encoder struct {
	*gob.Encoder
	output bytes.Buffer
	types  []byte
}

type decoder struct {
	*gob.Decoder
	input bytes.Buffer
}

var (
	codecLock sync.Mutex
	encoders  = map[reflect.Type]*encoder{}
	decoders  = map[string]*decoder{} // By type description.
)

func encode(value any) encoded {
	codecLock.Lock()
	defer codecLock.Unlock()
	valueType := reflect.TypeOf(value)
	if encoders[valueType] == nil {
		encoders[valueType] = newEncoder(valueType)
	}
	known := encoders[valueType]
	if output := known.encode(value); lastMessage(output) == 0 {
		return encoded{known.types, output}
	}
	// An interface in the value holds another type. The encoder won't describe that one again, so it's useless now.
	delete(encoders, valueType)
	var stream bytes.Buffer
	check(gob.NewEncoder(&stream).Encode(value))
	return encoded{value: stream.Bytes()}
}

// newEncoder returns an encoder that has already described the type.
func newEncoder(valueType reflect.Type) *encoder {
	for valueType.Kind() == reflect.Pointer {
		valueType = valueType.Elem()
	}
	warnOfHiddenFields(valueType, map[reflect.Type]bool{})
	e := &encoder{}
	e.Encoder = gob.NewEncoder(&e.output)
	output := e.encode(reflect.New(valueType).Interface())
	e.types = output[:lastMessage(output)]
	return e
}

// warnOfHiddenFields looks for unexported fields in the student's types, as labgob does.
func warnOfHiddenFields(valueType reflect.Type, seen map[reflect.Type]bool) {
	if seen[valueType] {
		return
	}
	seen[valueType] = true
	switch valueType.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		warnOfHiddenFields(valueType.Elem(), seen)
	case reflect.Struct:
		for field := range valueType.Fields() {
			if field.IsExported() {
				warnOfHiddenFields(field.Type, seen)
			} else if strings.HasPrefix(field.PkgPath, "lab/") {
				name := valueType.Name() + "." + field.Name
				barksim.Warn(name+" is never sent", "RPCs leave out a field whose name starts with a lowercase letter")
			}
		}
	}
}

func (e *encoder) encode(value any) []byte {
	e.output.Reset()
	check(e.Encode(value))
	return bytes.Clone(e.output.Bytes())
}

// lastMessage returns the offset of a gob stream's last message. Each message starts with its length.
func lastMessage(stream []byte) int {
	for start := 0; ; {
		length, width := int(stream[start]), 1
		// A length above 127 starts with the negated number of its bytes.
		if length > 127 {
			length, width = 0, 1+256-length
			for _, digit := range stream[start+1 : start+width] {
				length = length<<8 | int(digit)
			}
		}
		if start+width+length == len(stream) {
			return start
		}
		start += width + length
	}
}

func decode(from encoded, target any) {
	codecLock.Lock()
	defer codecLock.Unlock()
	d := decoders[string(from.types)]
	if d == nil {
		d = &decoder{}
		d.Decoder = gob.NewDecoder(&d.input)
		d.input.Write(from.types)
		if len(from.types) > 0 {
			decoders[string(from.types)] = d
		}
	}
	d.input.Write(from.value)
	check(d.Decode(target))
}
