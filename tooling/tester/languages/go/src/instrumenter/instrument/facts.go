// Inserts the records from which the host learns that a type assertion failed, or that JSON dropped a field.

package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/types"
	"reflect"
	"strings"
)

// Types may be recursive.
const maxShapeDepth = 4

// addAssertion tests an operand against the expected types, before the statement does.
func (r *records) addAssertion(operand ast.Expr, expected []ast.Expr) {
	f := r.file
	// Testing for a kind of error is meant to fail.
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

// addDecoding covers a call of json.Unmarshal whose target is a struct.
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
		// A map of maps always has an encoding.
		encoded, _ := json.Marshal(target)
		r.add("Decoding", "%q, %s", encoded, f.quote(call.Args[0]))
	}
}

// shape maps the JSON names of a struct's fields, in lower case, to their own shapes. An unexported field has
// its name after a space, which no input matches. A list has the shape of its elements, and all else has none.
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
			// Without its fields, nothing is known about the struct.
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
