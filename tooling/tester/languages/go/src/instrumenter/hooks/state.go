// Records which objects and keys a statement accesses. Like recording.go, this code must not allocate or
// block.

package race

import (
	"reflect"
	"runtime"
	"strconv"
)

// Field is a step of Access that selects a struct field by index. Any other step is a map key or a slice
// index.
type Field int

// Unknown is the step for a key that a hook cannot evaluate.
var Unknown any

// Access follows the steps from root, and records each object and key on the way. It uses reflection, so that
// it cannot panic on a nil pointer or a bad index. parseAccess in record/accesses.ts describes the record.
func Access(file, line int, description string, root any, steps ...any) bool {
	beginLineRecord("access", file, line)
	addField(description)
	value := enterObject(reflect.ValueOf(hideValue(root)))
	for _, step := range steps {
		if !value.IsValid() {
			break
		}
		value = enterObject(takeStep(value, hideValue(step)))
	}
	endRecord()
	return false
}

// enterObject notes the address of a map or of a pointer's target, and returns what the next step applies to.
func enterObject(value reflect.Value) reflect.Value {
	if value.Kind() != reflect.Map && value.Kind() != reflect.Pointer {
		return value
	}
	// Stop at an object on the stack, because it is not shared, and its address will soon be reused.
	if value.IsNil() || runtime.GlomersIsOnStack(value.Pointer()) {
		return reflect.Value{}
	}
	if value.Kind() == reflect.Pointer {
		return enterVariable(value.Elem())
	}
	addAddress("#", value.Pointer())
	return value
}

// enterVariable identifies a field or a pointer's target by its address, so that `s.log` matches `*p` if p is
// `&s.log`.
func enterVariable(variable reflect.Value) reflect.Value {
	if variable.Kind() == reflect.Struct {
		// A struct has the same address as its first field. Put its size in the upper bits to tell the two
		// apart.
		addAddress("#", variable.UnsafeAddr()+variable.Type().Size()<<32)
	} else {
		addAddress("@", variable.UnsafeAddr())
	}
	return variable
}

func addAddress(prefix string, address uintptr) {
	addField(prefix)
	record = strconv.AppendUint(record, uint64(address), 10)
}

func takeStep(container reflect.Value, step any) reflect.Value {
	if step == nil {
		addField("?")
		return reflect.Value{}
	}
	if field, ok := step.(Field); ok && container.Kind() == reflect.Struct && container.CanAddr() {
		return enterVariable(container.Field(int(field)))
	}
	key := reflect.ValueOf(step)
	addField(".")
	valueLimit = len(record) + maxValueBytes
	appendValue(key, 0)
	switch container.Kind() {
	case reflect.Struct:
		if field, ok := step.(Field); ok {
			return container.Field(int(field))
		}
	case reflect.Slice:
		if index, ok := step.(int); ok && index >= 0 && index < container.Len() {
			return container.Index(index)
		}
	case reflect.Map:
		if key.Type() == container.Type().Key() {
			reflect.GlomersBorrowsEntries = true
			entry := container.MapIndex(key)
			reflect.GlomersBorrowsEntries = false
			return entry
		}
	}
	return reflect.Value{}
}
