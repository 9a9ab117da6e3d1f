// Detects races on maps and slices that the standard library reads on the user's behalf, as in `n.Reply(msg,
// map[string]any{"messages": s.values})`.
//
// The build patches encoding/json and fmt to call a hook right before each such read. So we need no model of
// the dependency: it does not matter which locks Reply takes, or which fields a MarshalJSON method omits.

package race

import (
	"encoding"
	"encoding/json"
	"reflect"
	"runtime"
	"syscall/js"
)

// Only the first reads in a round are compared with the sampled writes, so that a large body stays cheap.
const maxReflectedReadsPerRound = 16

// maxPathBytes is the size of the buffer that receives a source file's path from the host.
const maxPathBytes = 1024

var (
	// Counts the reads in the current round. They share one counter, because they have no site of their own.
	reflectedReads visitCounter

	jsonMarshalerType = reflect.TypeOf((*json.Marshaler)(nil)).Elem()
	textMarshalerType = reflect.TypeOf((*encoding.TextMarshaler)(nil)).Elem()
)

func init() {
	reflect.GlomersBeforeRead = beforeReflectedRead
}

// beforeReflectedRead is the preemption point for a library's read, as At is for the user's statements.
// reader is the library package's name, and container is a map or a slice.
func beforeReflectedRead(reader string, container reflect.Value) {
	if !Host.IsWatching || runtime.GlomersCurrentGoroutine().ID == reportingGoroutine {
		return
	}
	if p := preempted; p != nil {
		// Finding the caller's line is slow, so it is done only for a race.
		if reads := listReflectedReads(container); p.conflictsWithAny(reads) {
			interleaveAtCaller(overtake, reader, reads)
		}
	} else if reflectedReads.count(maxReflectedReadsPerRound) {
		if reads := listReflectedReads(container); claimSuspicion(reads) {
			interleaveAtCaller(preempt, reader, reads)
		}
	}
}

// interleaveAtCaller calls preempt or overtake as if the user's line on the stack made the reads itself.
func interleaveAtCaller(interleave func(*Site, func(*Site)), reader string, reads []access) {
	caller := findCallerSite()
	if caller == nil {
		return
	}
	interleave(caller, func(*Site) {
		for _, read := range reads {
			read.line = caller.Line
			read.reader = reader
			caller.record(read)
		}
	})
}

func (p *preemption) conflictsWithAny(reads []access) bool {
	for _, first := range p.accesses {
		if first.conflictsWithAny(reads) {
			return true
		}
	}
	return false
}

// listReflectedReads returns the memory that encoding a container is certain to read. It omits nested
// containers, because the encoder calls the hook again for each.
func listReflectedReads(container reflect.Value) []access {
	var reads []access
	add := func(start, size uintptr, isMap bool) {
		if start != 0 && size > 0 {
			reads = append(reads, access{target: container, start: start, end: start + size, isMap: isMap})
		}
	}
	// The container has an address if the encoder has reached it through a pointer or a slice.
	if container.CanAddr() {
		add(container.UnsafeAddr(), container.Type().Size(), false)
	}
	if container.Kind() == reflect.Map {
		add(container.Pointer(), 1, true)
	} else if element := container.Type().Elem(); isEncodedWhole(element) {
		add(container.Pointer(), uintptr(container.Len())*element.Size(), false)
	}
	return reads
}

// isEncodedWhole reports whether the encoder itself reads every byte of an element. That is false for a
// struct, which may have skipped fields, and for a custom marshaler, which may take a lock first.
func isEncodedWhole(element reflect.Type) bool {
	if element.Kind() == reflect.Struct {
		return false
	}
	// Only a named type can have methods.
	if element.PkgPath() != "" {
		pointer := reflect.PointerTo(element)
		if pointer.Implements(jsonMarshalerType) || pointer.Implements(textMarshalerType) {
			return false
		}
		for _, marshaler := range reflect.GlomersMarshalerTypes {
			if pointer.Implements(marshaler) {
				return false
			}
		}
	}
	return element.Kind() != reflect.Array || isEncodedWhole(element.Elem())
}

// findCallerSite returns the line of the user's code that has called the library, or nil if there is none.
func findCallerSite() *Site {
	path := make([]byte, maxPathBytes)
	line := js.CallHost(callFindCaller, path)
	for index, file := range files {
		if line > 0 && hasCString(path, file.Path) {
			return &Site{File: index, Line: line}
		}
	}
	return nil
}

// hasCString reports whether a buffer holds the text, followed by a zero byte.
func hasCString(buffer []byte, text string) bool {
	return len(text) < len(buffer) && string(buffer[:len(text)]) == text && buffer[len(text)] == 0
}
