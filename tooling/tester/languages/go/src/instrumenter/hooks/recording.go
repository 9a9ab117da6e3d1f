// Records which lines run, and with which values. The host enables this only when it replays a failed run.
// record/process-recorder.ts reads the records.
//
// The replay must behave exactly like the original run. So this code must not block, call the program's
// methods, or allocate, because an allocation would shift the garbage collector's cycles. Iterating over a
// map draws random numbers, so endRecord restores the runtime's random state.

package race

import (
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"syscall/js"
	"unsafe"
)

// The record that is being built. Its fields are separated by tabs: the kind, the goroutine's id, and then
// fields that depend on the kind.
var (
	recordBuffer [16 * 1024]byte
	record       []byte
)

// Inserted code uses these names, because the user's code may shadow the predeclared ones.
type (
	Bool  = bool
	Error = error
)

// maxDecodedBytes is the longest input of json.Unmarshal that we check for dropped fields.
const maxDecodedBytes = 8 * 1024

func startRecording() {
	js.BeforeStream = func() {
		beginRecord("stream")
		addNumber(int(runtime.GlomersCurrentGoroutine().ContextAddress()))
		endRecord()
	}
	runtime.GlomersBeforeExit = func() {
		beginRecord("exit")
		endRecord()
	}
	reflect.GlomersBeforeEncode = recordUnexportedFields
}

func beginRecord(kind string) {
	runtime.GlomersFreeze()
	record = append(recordBuffer[:0], kind...)
	addNumber(int(runtime.GlomersCurrentGoroutine().ID))
}

func beginLineRecord(kind string, file, line int) {
	beginRecord(kind)
	addField(files[file].Path)
	addNumber(line)
}

func endRecord() {
	js.CallHost(callRecord, record)
	runtime.GlomersThaw()
}

func addField(text string) {
	record = append(record, '\t')
	appendText(text, len(text))
}

func addNumber(number int) {
	record = strconv.AppendInt(append(record, '\t'), int64(number), 10)
}

// hide conceals a pointer from escape analysis. Otherwise every variable that may be recorded would move to
// the heap, even in a run that records nothing. The result must not outlive the call.
//
//go:nosplit
func hide(pointer unsafe.Pointer) unsafe.Pointer {
	address := uintptr(pointer)
	return unsafe.Pointer(address ^ 0)
}

func hideValue(value any) any {
	return *(*any)(hide(unsafe.Pointer(&value)))
}

// Line runs before a statement. lastLine is where the statement's header ends, such as the condition of an
// `if`. Like all hooks below, Line returns false, so that the instrumenter can chain calls with ||.
func Line(file, line, lastLine int, description string) bool {
	beginLineRecord("line", file, line)
	addNumber(int(*runtime.GlomersTimerMark()))
	addNumber(lastLine)
	addField(description)
	endRecord()
	return false
}

// Started runs after a statement that has started a goroutine.
func Started(file, line int) bool {
	beginLineRecord("started", file, line)
	addNumber(int(runtime.GlomersLatestGoroutineID()))
	endRecord()
	return false
}

// Value notes the value of a variable or an expression in the latest execution of a line.
func Value(file, line int, name string, value any) bool {
	beginLineRecord("value", file, line)
	addField(name)
	addValue(hideValue(value))
	endRecord()
	return false
}

// OldValue notes the value that a statement is about to replace.
func OldValue(file, line int, name string, value any) bool {
	beginLineRecord("before", file, line)
	addField(name)
	addValue(hideValue(value))
	endRecord()
	return false
}

// FalseCondition notes that the body of an `if` statement is skipped.
func FalseCondition(file, line int) bool {
	beginLineRecord("false", file, line)
	endRecord()
	return false
}

// Outcome notes the error that a line's call has returned, which may be nil.
func Outcome(file, line int, name string, err error) bool {
	beginLineRecord("outcome", file, line)
	addField(name)
	if err != nil {
		addValue(hideValue(err))
	}
	endRecord()
	return false
}

// Assertion notes the dynamic type of the operand of a type assertion or a type switch, if none of the expected
// types has matched.
func Assertion(file, line int, name, expected string, operand any, hasMatched bool) bool {
	beginLineRecord("assertion", file, line)
	addField(name)
	addField(expected)
	if actual := reflect.TypeOf(hideValue(operand)); !hasMatched && actual == nil {
		addField("nil")
	} else if !hasMatched {
		addField(actual.String())
	}
	endRecord()
	return false
}

// Decoding runs before json.Unmarshal. shape lists the fields of the target. See
// instrument/assertions_and_json.go.
func Decoding(file, line int, shape string, data []byte) bool {
	if len(data) > maxDecodedBytes {
		return false
	}
	beginLineRecord("decoding", file, line)
	addField(shape)
	addField(*(*string)(hide(unsafe.Pointer(&data))))
	endRecord()
	return false
}

// recordUnexportedFields notes the unexported, non-zero fields that encoding/json is about to omit from a
// struct.
func recordUnexportedFields(structure reflect.Value) {
	for i := 0; i < structure.NumField(); i++ {
		name, isEmbedded := reflect.GlomersDescribeField(structure.Type(), i)
		field := structure.Field(i)
		if isEmbedded || field.CanInterface() || isOpaque(field.Type()) || field.IsZero() {
			continue
		}
		beginRecord("unexported")
		addField(name)
		endRecord()
	}
}

// isOpaque reports whether a type's fields mean nothing to the user.
func isOpaque(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	switch t.Kind() {
	case reflect.Chan, reflect.Func, reflect.UnsafePointer:
		return true
	case reflect.Struct:
		switch name, _, _ := strings.Cut(t.PkgPath(), "/"); name {
		case "bufio", "encoding", "log", "os", "reflect", "sync", "time":
			return true
		}
	}
	return false
}
