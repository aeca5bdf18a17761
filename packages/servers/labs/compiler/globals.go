//go:build go1.27

package main

import (
	"encoding/binary"
	"fmt"
	"slices"
)

const (
	headerBytes   = 8
	globalSection = 6
	exportSection = 7
	globalKind    = 3
)

// exportGlobals exports all of a module's globals. They hold Go's registers, which barksim needs for an image.
func exportGlobals(module []byte) []byte {
	var globals uint64
	for start := headerBytes; ; {
		size, width := binary.Uvarint(module[start+1:])
		end := start + 1 + width + int(size)
		content := module[end-int(size) : end]
		count, width := binary.Uvarint(content)
		switch module[start] {
		case globalSection:
			globals = count
		case exportSection:
			exports := append(binary.AppendUvarint(nil, count+globals), content[width:]...)
			for index := range globals {
				name := fmt.Sprint("global_", index)
				exports = append(append(exports, byte(len(name))), name...)
				exports = binary.AppendUvarint(append(exports, globalKind), index)
			}
			return slices.Concat(module[:start+1], binary.AppendUvarint(nil, uint64(len(exports))), exports, module[end:])
		}
		start = end
	}
}
