// Formats values briefly for records. Like recording.go, this code must not allocate, so it cannot use fmt.

package race

import (
	"encoding/json"
	"reflect"
	"strconv"
	"unicode/utf8"
	"unsafe"
)

const (
	// Once a value's text is this long, we omit its remaining elements.
	maxValueBytes = 120
	maxTextBytes  = 100
	maxValueDepth = 6
	// For a larger map, we print only the size. Map order is random, so a partial listing would mislead.
	maxMapEntries = 12
	// A longer list shows this many elements at each end.
	listEndLength = 4
)

// valueLimit is the record length beyond which the current value is truncated.
var valueLimit int

func addValue(value any) {
	record = append(record, '\t')
	valueLimit = len(record) + maxValueBytes
	if mismatch, ok := value.(*json.UnmarshalTypeError); ok && mismatch != nil && mismatch.Type != nil {
		appendAll(`"cannot unmarshal `, mismatch.Value, " into ")
		if mismatch.Field != "" {
			appendAll("field ", mismatch.Field, " of type ")
		}
		appendAll(mismatch.Type.String(), `"`)
	} else if _, isError := value.(error); isError {
		appendError(reflect.ValueOf(value))
	} else {
		appendValue(reflect.ValueOf(value), 0)
	}
}

// appendError prints an error without calling its Error method. It prints the message field that errors.New
// and fmt.Errorf use, or else the error's type and fields.
func appendError(err reflect.Value) {
	err = reflect.Indirect(err)
	if err.Kind() != reflect.Struct {
		appendValue(err, 0)
		return
	}
	if err.NumField() > 0 {
		if name, _ := reflect.GlomersDescribeField(err.Type(), 0); name == "s" || name == "msg" {
			appendValue(err.Field(0), 0)
			return
		}
	}
	appendAll(err.Type().Name())
	appendValue(err, 0)
}

func appendAll(texts ...string) {
	for _, text := range texts {
		appendText(text, maxTextBytes)
	}
}

// appendText appends up to about maxBytes of text. It replaces control characters with spaces, because a tab
// would start a new field.
func appendText(text string, maxBytes int) {
	for i := 0; i < len(text); i++ {
		if i >= maxBytes && utf8.RuneStart(text[i]) {
			record = append(record, "…"...)
			return
		}
		if text[i] < ' ' {
			record = append(record, ' ')
		} else {
			record = append(record, text[i])
		}
	}
}

func appendValue(v reflect.Value, depth int) {
	if !v.IsValid() {
		appendAll("nil")
		return
	}
	if depth > maxValueDepth || isOpaque(v.Type()) {
		appendAll("…")
		return
	}
	switch {
	case v.CanInt():
		record = strconv.AppendInt(record, v.Int(), 10)
	case v.CanUint():
		record = strconv.AppendUint(record, v.Uint(), 10)
	case v.CanFloat():
		record = strconv.AppendFloat(record, v.Float(), 'f', -1, v.Type().Bits())
	case v.Kind() == reflect.Bool:
		record = strconv.AppendBool(record, v.Bool())
	case v.Kind() == reflect.String:
		appendAll(`"`, v.String(), `"`)
	case v.Kind() == reflect.Interface || v.Kind() == reflect.Pointer:
		appendValue(v.Elem(), depth+1)
	case (v.Kind() == reflect.Slice || v.Kind() == reflect.Map) && v.IsNil():
		appendAll("nil")
	case v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		bytes := v.Bytes()
		appendAll("`", *(*string)(unsafe.Pointer(&bytes)), "`")
	case v.Kind() == reflect.Slice || v.Kind() == reflect.Array:
		appendList(v, depth+1)
	case v.Kind() == reflect.Map:
		appendMap(v, depth+1)
	case v.Kind() == reflect.Struct:
		appendStruct(v, depth+1)
	default:
		appendAll("…")
	}
}

// beginElement appends a separator, and reports whether there is room for the element.
func beginElement(index int) bool {
	if index > 0 {
		appendAll(" ")
	}
	if len(record) > valueLimit {
		appendAll("…")
		return false
	}
	return true
}

func appendList(list reflect.Value, depth int) {
	appendAll("[")
	for i := 0; i < list.Len() && beginElement(i); i++ {
		if omitted := list.Len() - 2*listEndLength; i == listEndLength && omitted > 1 {
			appendAll("…")
			record = strconv.AppendInt(record, int64(omitted), 10)
			appendAll(" more… ")
			i += omitted
		}
		appendValue(list.Index(i), depth)
	}
	appendAll("]")
}

func appendMap(entries reflect.Value, depth int) {
	appendAll("{")
	if entries.Len() > maxMapEntries {
		record = strconv.AppendInt(record, int64(entries.Len()), 10)
		appendAll(" entries}")
		return
	}
	var onStack reflect.MapIter
	iterator := (*reflect.MapIter)(hide(unsafe.Pointer(&onStack)))
	iterator.Reset(entries)
	for i := 0; iterator.Next() && beginElement(i); i++ {
		reflect.GlomersBorrowsEntries = true
		key, value := iterator.Key(), iterator.Value()
		reflect.GlomersBorrowsEntries = false
		appendValue(key, depth)
		// Print only the keys of a set such as map[int]struct{}.
		if value.Type().Size() > 0 {
			appendAll(":")
			appendValue(value, depth)
		}
	}
	appendAll("}")
}

func appendStruct(structure reflect.Value, depth int) {
	appendAll("{")
	for i := 0; i < structure.NumField() && beginElement(i); i++ {
		name, _ := reflect.GlomersDescribeField(structure.Type(), i)
		appendAll(name, ":")
		appendValue(structure.Field(i), depth)
	}
	appendAll("}")
}
