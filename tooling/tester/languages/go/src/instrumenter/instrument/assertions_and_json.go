// Inserts the hooks that reveal two silent failures: a type assertion that does not match, and a field that
// json.Unmarshal drops.

package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/types"
	"reflect"
	"strings"
)

// maxShapeDepth bounds describeShape, because types may be recursive.
const maxShapeDepth = 4

// addAssertion adds a hook that tests the operand against the expected types, before the statement runs.
func (r *records) addAssertion(operand ast.Expr, expected []ast.Expr) {
	f := r.file
	// Skip errors, because a test for a particular error type is expected to fail at times.
	if !f.canQuote(operand) || f.isError(operand) {
		return
	}
	var names []string
	for _, t := range expected {
		if strings.Contains(f.quote(t), "\n") {
			return
		}
		names = append(names, f.quote(t))
	}
	text := f.quote(operand)
	// Write true and false as comparisons, because the user's code may shadow those names.
	hasMatched := fmt.Sprintf(
		"func() %s.Bool { switch (%s).(type) { case %s: return 0 == 0 }; return 0 != 0 }()",
		hooksName, text, strings.Join(names, ", "),
	)
	r.add("Assertion", "%q, %q, %s, %s", text, strings.Join(names, " or "), text, hasMatched)
}

func (r *records) addTypeSwitch(statement *ast.TypeSwitchStmt) {
	var expected []ast.Expr
	for _, clause := range statement.Body.List {
		expected = append(expected, clause.(*ast.CaseClause).List...)
	}
	if statement.Init != nil || len(expected) == 0 {
		return
	}
	switch guard := statement.Assign.(type) {
	case *ast.ExprStmt:
		r.addAssertion(unparen(guard.X).(*ast.TypeAssertExpr).X, expected)
	case *ast.AssignStmt:
		r.addAssertion(unparen(guard.Rhs[0]).(*ast.TypeAssertExpr).X, expected)
	}
}

// addDecoding adds a hook for a call to json.Unmarshal whose target is a struct.
func (r *records) addDecoding(expr ast.Expr) {
	f := r.file
	call, ok := expr.(*ast.CallExpr)
	if !ok || len(call.Args) != 2 || !f.canQuote(call.Args[0]) {
		return
	}
	if callee := f.findCallee(call); callee == nil || callee.FullName() != "encoding/json.Unmarshal" {
		return
	}
	if target := describeShape(f.info.TypeOf(call.Args[1]), 0); target != nil {
		// Ignore the error, because a map of maps can always be encoded.
		encoded, _ := json.Marshal(target)
		r.add("Decoding", "%q, %s", encoded, f.quote(call.Args[0]))
	}
}

// shape describes the JSON that a type accepts. For a struct, it maps each field's lower-case JSON name to
// that field's shape. An unexported field's name gets a leading space, so that no input matches it. A slice
// has the shape of its elements. Any other type has a nil shape.
type shape map[string]shape

func describeShape(t types.Type, depth int) shape {
	if depth > maxShapeDepth || types.NewMethodSet(types.NewPointer(t)).Lookup(nil, "UnmarshalJSON") != nil {
		return nil
	}
	switch t := t.Underlying().(type) {
	case *types.Pointer:
		return describeShape(t.Elem(), depth+1)
	case *types.Slice:
		return describeShape(t.Elem(), depth+1)
	case *types.Struct:
		return describeFields(t, depth)
	}
	return nil
}

func describeFields(structure *types.Struct, depth int) shape {
	fields := shape{}
	for i := 0; i < structure.NumFields(); i++ {
		field := structure.Field(i)
		name, _, _ := strings.Cut(reflect.StructTag(structure.Tag(i)).Get("json"), ",")
		inner := describeShape(field.Type(), depth+1)
		switch {
		case field.Embedded() && name == "":
			// Give up on the whole struct if we cannot tell which fields an embedded type adds.
			if inner == nil {
				return nil
			}
			for innerName, innerShape := range inner {
				fields[innerName] = innerShape
			}
		case !field.Exported():
			fields[" "+field.Name()] = nil
		case name == "":
			fields[strings.ToLower(field.Name())] = inner
		case name != "-":
			fields[strings.ToLower(name)] = inner
		}
	}
	return fields
}
