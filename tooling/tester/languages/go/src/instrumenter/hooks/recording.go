// Tells the host which lines run, and with which values. The host asks for this only when it repeats a run that
// has failed, and record/process-recorder.ts reads the records.
//
// The second run must equal the first. So nothing here may allocate, which would move the garbage collector's
// cycles, or block, or call a method of the program. The random numbers that a map's iterator draws are put back.

package race

import (
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"syscall/js"
	"unsafe"
)

// A record has fields that are separated by tabs: its kind, the goroutine, and what the kind needs.
var (
	recordBuffer [16 * 1024]byte
	record       []byte
)

// Inserted code uses these names, because the user's code may shadow the predeclared ones.
type (
	Bool  = bool
	Error = error
)

// A longer input of json.Unmarshal is not compared with its target.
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

// hide keeps escape analysis from seeing where a pointer goes. Otherwise every variable that may be recorded
// would live on the heap, also in a run that records nothing. The result must not outlive the call.
//
//go:nosplit
func hide(pointer unsafe.Pointer) unsafe.Pointer {
	address := uintptr(pointer)
	return unsafe.Pointer(address ^ 0)
}

func hideValue(value any) any {
	return *(*any)(hide(unsafe.Pointer(&value)))
}

// Line precedes a statement, whose head ends on lastLine. Like all functions below, it returns false.
func Line(file, line, lastLine int, description string) bool {
	beginLineRecord("line", file, line)
	addNumber(int(*runtime.GlomersTimerMark()))
	addNumber(lastLine)
	addField(description)
	endRecord()
	return false
}

// Started follows a line that has started a goroutine.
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

// Decoding precedes json.Unmarshal. The shape lists the fields of its target; see describeShape.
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

// recordUnexportedFields notes the fields with a value that encoding/json is about to leave out of a struct.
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
