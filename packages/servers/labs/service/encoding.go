//go:build go1.27

package main

// This file encodes arguments and replies with gob, as the lab does, so unexported fields and zero values aren't sent.
//
// A gob stream describes each type once, but messages get lost, so each one would have to repeat the description.
// Writing and parsing it takes far longer than the value does. So before any server boots, we give all of them an
// encoder and a decoder that have already seen each of the handlers' types.

import (
	"bytes"
	"encoding/base64"
	"encoding/gob"
	"encoding/json"
	"reflect"
	"strconv"
	"strings"
	"sync"

	"lab/barksim"
)

// A payload is a call's arguments or its reply.
type payload struct {
	// The name of the codec that has described the type, a space, and the value in base64. Without a name, the value is
	// a complete gob stream.
	gob string
	// The members of a JSON object, each followed by a comma. A value that JSON can't express is just not shown.
	fields string
}

type codec struct {
	name         string
	valueType    reflect.Type
	encoder      *gob.Encoder
	decoder      *gob.Decoder
	stream       bytes.Buffer
	hiddenFields []string // The unexported fields that we haven't warned about yet.

	// Most heartbeats and their replies are repeats.
	lastValue   []byte
	lastPayload payload
}

var (
	codecLock    sync.Mutex
	codecsByType = map[reflect.Type]*codec{}
	codecsByName = map[string]*codec{}
)

// prepareCodec does nothing if the type can't be encoded, because it may belong to a method that isn't an RPC.
func prepareCodec(valueType reflect.Type) {
	defer func() { _ = recover() }()
	valueType = withoutPointers(valueType)
	if codecsByType[valueType] != nil {
		return
	}
	c := &codec{name: strconv.Itoa(len(codecsByName)), valueType: valueType}
	c.hiddenFields = listHiddenFields(valueType, map[reflect.Type]bool{})
	c.decoder = gob.NewDecoder(&c.stream)
	c.resetEncoder()
	value := reflect.New(valueType).Interface()
	check(c.decoder.Decode(value))
	describe(value)
	codecsByType[valueType] = c
	codecsByName[c.name] = c
}

// resetEncoder creates an encoder, and makes it describe the type.
func (c *codec) resetEncoder() {
	c.encoder = gob.NewEncoder(&c.stream)
	check(c.encoder.Encode(reflect.New(c.valueType).Interface()))
}

func encode(value any) payload {
	codecLock.Lock()
	defer codecLock.Unlock()
	valueType := withoutPointers(reflect.TypeOf(value))
	if c := codecsByType[valueType]; c == nil {
		warnOfHidden(listHiddenFields(valueType, map[reflect.Type]bool{}))
	} else {
		warnOfHidden(c.hiddenFields)
		c.hiddenFields = nil
		c.stream.Reset()
		check(c.encoder.Encode(value))
		if output := c.stream.Bytes(); isOneMessage(output) {
			if !bytes.Equal(output, c.lastValue) {
				c.lastValue = append(c.lastValue[:0], output...)
				c.lastPayload = newPayload(c.name, output, value)
			}
			return c.lastPayload
		}
		// An interface in the value holds another type. The encoder won't describe that one again, so it's useless now.
		c.resetEncoder()
	}
	var stream bytes.Buffer
	check(gob.NewEncoder(&stream).Encode(value))
	return newPayload("", stream.Bytes(), value)
}

func newPayload(codecName string, encoded []byte, value any) payload {
	return payload{codecName + " " + base64.StdEncoding.EncodeToString(encoded), describe(value)}
}

func describe(value any) string {
	if object, err := json.Marshal(value); err == nil && bytes.HasPrefix(object, []byte(`{"`)) {
		return string(object[1:len(object)-1]) + ","
	}
	return ""
}

// decode reads a payload's gob field.
func decode(text string, target any) {
	codecLock.Lock()
	defer codecLock.Unlock()
	name, text, _ := strings.Cut(text, " ")
	encoded, err := base64.StdEncoding.DecodeString(text)
	check(err)
	if c := codecsByName[name]; c != nil {
		c.stream.Reset()
		c.stream.Write(encoded)
		check(c.decoder.Decode(target))
	} else {
		check(gob.NewDecoder(bytes.NewReader(encoded)).Decode(target))
	}
}

// isOneMessage reports whether a gob stream has no type descriptions. Each of its messages starts with its length.
func isOneMessage(stream []byte) bool {
	length, width := int(stream[0]), 1
	// A length above 127 starts with the negated number of its bytes.
	if length > 127 {
		length, width = 0, 1+256-length
		for _, digit := range stream[1:width] {
			length = length<<8 | int(digit)
		}
	}
	return width+length == len(stream)
}

func withoutPointers(valueType reflect.Type) reflect.Type {
	for valueType.Kind() == reflect.Pointer {
		valueType = valueType.Elem()
	}
	return valueType
}

func warnOfHidden(fields []string) {
	for _, name := range fields {
		barksim.Warn(name+" is never sent", "RPCs leave out a field whose name starts with a lowercase letter")
	}
}

// listHiddenFields looks for unexported fields in the student's types, as labgob does.
func listHiddenFields(valueType reflect.Type, seen map[reflect.Type]bool) (names []string) {
	if seen[valueType] {
		return nil
	}
	seen[valueType] = true
	switch valueType.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return listHiddenFields(valueType.Elem(), seen)
	case reflect.Struct:
		for field := range valueType.Fields() {
			if field.IsExported() {
				names = append(names, listHiddenFields(field.Type, seen)...)
			} else if strings.HasPrefix(field.PkgPath, "lab/") {
				names = append(names, valueType.Name()+"."+field.Name)
			}
		}
	}
	return names
}
