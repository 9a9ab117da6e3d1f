// Finds the shared memory that a statement is certain to access before it can synchronize. The race detector
// in hooks/races.go compares these accesses.
//
// An "event" is a function call or a channel receive: an operation that may synchronize. Omitting an access
// can only hide a race. But listing an access that comes after an event could report a false race, because
// the event may take a lock. Go evaluates a statement's calls from left to right, but does not specify when
// it reads variables. So if a statement has events, we list only the operands of the first.

package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// accessList collects the hook calls that form the listAccesses argument of the hook At.
type accessList struct {
	file            *sourceFile
	calls           []string
	writesSharedMap bool
}

// isEvent reports whether evaluating the node itself may synchronize: it is a call or a receive.
func (f *sourceFile) isEvent(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.UnaryExpr:
		return node.Op == token.ARROW
	case *ast.CallExpr:
		if f.info.Types[node.Fun].IsType() {
			return false
		}
		switch f.builtinName(node) {
		case "", "close", "panic", "recover":
			return true
		}
	}
	return false
}

// isUnevaluated reports whether an expression never evaluates its operands, as `unsafe.Sizeof(x)` does not.
func (f *sourceFile) isUnevaluated(node ast.Node) bool {
	call, ok := node.(*ast.CallExpr)
	if !ok {
		return false
	}
	// Check the names too, because these calls are not constants if the operand's type is a type parameter.
	name := f.builtinName(call)
	return f.info.Types[call].Value != nil || name == "Sizeof" || name == "Alignof" || name == "Offsetof"
}

// builtinName returns the name of the built-in function that is called, or "". Package unsafe counts as built
// in.
func (f *sourceFile) builtinName(call *ast.CallExpr) string {
	if name := findCalledName(call); name != nil {
		if builtin, ok := f.info.Uses[name].(*types.Builtin); ok {
			return builtin.Name()
		}
	}
	return ""
}

// findCalledName returns the f of `f()` and of `x.f()`, and otherwise nil.
func findCalledName(call *ast.CallExpr) *ast.Ident {
	if selector, ok := unparen(call.Fun).(*ast.SelectorExpr); ok {
		return selector.Sel
	}
	name, _ := unparen(call.Fun).(*ast.Ident)
	return name
}

// findEvents returns the calls and receives in the expressions, outermost first.
func (f *sourceFile) findEvents(exprs ...ast.Expr) []ast.Expr {
	var events []ast.Expr
	for _, expr := range exprs {
		ast.Inspect(expr, func(node ast.Node) bool {
			if f.isEvent(node) {
				events = append(events, node.(ast.Expr))
			}
			_, isLiteral := node.(*ast.FuncLit)
			return !isLiteral && !f.isUnevaluated(node)
		})
	}
	return events
}

// evaluate lists the reads of the expressions, up to their first event.
func (l *accessList) evaluate(exprs ...ast.Expr) {
	for _, expr := range exprs {
		if len(l.file.findEvents(expr)) > 0 {
			l.evaluateToFirstEvent(expr)
			return
		}
	}
	for _, expr := range exprs {
		l.read(expr)
	}
}

func (l *accessList) evaluateToFirstEvent(expr ast.Expr) {
	if call, ok := expr.(*ast.CallExpr); ok && l.file.isEvent(call) {
		l.evaluateOperands(call)
		return
	}
	// The right operand of && and || may not be evaluated at all.
	if binary, ok := expr.(*ast.BinaryExpr); ok && isShortCircuit(binary) {
		l.evaluate(binary.X)
		return
	}
	if l.file.info.Types[expr].Value == nil {
		l.evaluate(listOperands(expr)...)
	}
}

// evaluateOperands lists the reads that precede a call, and the call's own accesses if they are known.
func (l *accessList) evaluateOperands(call *ast.CallExpr) {
	l.evaluate(listOperands(call)...)
	l.accessCollections(call)
}

// listOperands returns the expressions directly within an expression, from left to right.
func listOperands(expr ast.Expr) []ast.Expr {
	var operands []ast.Expr
	ast.Inspect(expr, func(node ast.Node) bool {
		if node == expr {
			return true
		}
		if operand, ok := node.(ast.Expr); ok {
			operands = append(operands, operand)
		}
		return false
	})
	return operands
}

func isShortCircuit(binary *ast.BinaryExpr) bool {
	return binary.Op == token.LAND || binary.Op == token.LOR
}

// read lists the accesses that evaluating an expression makes. The expression must contain no event.
func (l *accessList) read(expr ast.Expr) {
	f := l.file
	if typed := f.info.Types[expr]; typed.Value != nil || typed.IsType() || f.isUnevaluated(expr) {
		return
	}
	switch expr := expr.(type) {
	case *ast.FuncLit:
	case *ast.Ident, *ast.StarExpr, *ast.IndexExpr:
		l.access("Read", expr)
	case *ast.SelectorExpr:
		if selection := f.info.Selections[expr]; selection != nil && selection.Kind() == types.MethodVal {
			l.readReceiver(expr.X)
		} else {
			l.access("Read", expr)
		}
	case *ast.UnaryExpr:
		if expr.Op == token.AND {
			l.locate(expr.X)
		} else {
			l.read(expr.X)
		}
	case *ast.BinaryExpr:
		l.read(expr.X)
		if !isShortCircuit(expr) {
			l.read(expr.Y)
		}
	case *ast.SliceExpr:
		l.readContainer(expr.X)
		l.readAll(listOperands(expr)[1:])
	case *ast.CallExpr:
		l.readBuiltin(expr)
	default:
		l.readAll(listOperands(expr))
	}
}

func (l *accessList) readAll(exprs []ast.Expr) {
	for _, expr := range exprs {
		l.read(expr)
	}
}

// readReceiver lists the accesses to a method's receiver. Only a pointer or an interface is certain to be
// read. For any other receiver, the call may just take its address.
func (l *accessList) readReceiver(receiver ast.Expr) {
	switch l.file.underlyingType(receiver).(type) {
	case *types.Pointer, *types.Interface:
		l.read(receiver)
	default:
		l.locate(receiver)
	}
}

// readContainer lists the accesses to x in `x[i]`, `x[i:j]` or `x.f`. If x is an array or a struct, the
// expression does not read all of it.
func (l *accessList) readContainer(container ast.Expr) {
	switch l.file.underlyingType(container).(type) {
	case *types.Pointer, *types.Slice, *types.Map, *types.Basic:
		l.read(container)
	default:
		l.locate(container)
	}
}

// readBuiltin lists the accesses of a conversion, or of a built-in function.
func (l *accessList) readBuiltin(call *ast.CallExpr) {
	switch l.file.builtinName(call) {
	case "len", "cap":
		l.readContainer(call.Args[0])
		l.accessMap("ReadMap", call.Args[0])
	case "delete", "clear":
		l.readAll(call.Args)
		l.accessMap("WriteMap", call.Args[0])
	case "append":
		l.readAll(call.Args)
		l.writeAppended(call)
	default:
		l.readAll(call.Args)
	}
}

// writeAppended lists the elements that append may overwrite. After `s.batch = s.batch[:0]`, these belong to
// the previous batch, which another goroutine may still be sending.
func (l *accessList) writeAppended(call *ast.CallExpr) {
	f := l.file
	slice := call.Args[0]
	if count := f.quoteValueCount(call, 1); count != "" && f.isSharedSlice(slice) {
		l.add("Append", "", slice, count)
	}
}

// quoteValueCount returns an expression for the number of variadic arguments, which begin at the given index. It
// returns "" if a hook cannot count them.
func (f *sourceFile) quoteValueCount(call *ast.CallExpr, first int) string {
	if !call.Ellipsis.IsValid() {
		return fmt.Sprint(len(call.Args) - first)
	}
	if !f.canQuote(call.Args[first]) {
		return ""
	}
	// The user's code may shadow `len`, so the hooks measure the operand.
	return fmt.Sprintf("%s.Len(%s)", hooksName, f.quote(call.Args[first]))
}

// isSharedSlice reports whether a slice, or the slice that it is cut from, is stored in shared memory. We
// skip local slices, because listing them would move them to the heap, and add a hook to every loop that
// builds one.
func (f *sourceFile) isSharedSlice(slice ast.Expr) bool {
	switch expr := unparen(slice).(type) {
	case *ast.SliceExpr:
		return f.isSharedSlice(expr.X)
	case *ast.IndexExpr:
		if isMap(f.underlyingType(expr.X)) {
			return f.isShared(expr.X)
		}
	}
	return f.isShared(slice)
}

// locate lists the reads that are needed to compute an expression's address.
func (l *accessList) locate(expr ast.Expr) {
	switch expr := unparen(expr).(type) {
	case *ast.Ident:
	case *ast.StarExpr:
		l.read(expr.X)
	case *ast.SelectorExpr:
		if l.file.info.Selections[expr] != nil {
			l.readContainer(expr.X)
		}
	case *ast.IndexExpr:
		l.readContainer(expr.X)
		l.read(expr.Index)
		l.accessMap("ReadMap", expr.X)
	default:
		l.read(expr)
	}
}

// access lists a "Read" or "Write" of a variable, field or element, and the reads that compute its address.
func (l *accessList) access(kind string, expr ast.Expr) {
	// List the access itself first, because the hooks report only the first conflict between two lines.
	l.accessDirectly(kind, expr)
	l.locate(expr)
}

func (l *accessList) accessDirectly(kind string, expr ast.Expr) {
	expr = unparen(expr)
	if index, ok := expr.(*ast.IndexExpr); ok && isMap(l.file.underlyingType(index.X)) {
		l.accessMap(kind+"Map", index.X)
	} else if l.file.isShared(expr) {
		l.add(kind, "&", expr)
	}
}

func (l *accessList) accessMap(method string, expr ast.Expr) {
	if isMap(l.file.underlyingType(expr)) {
		l.add(method, "", expr)
		// Ignore a map in a local variable. It is usually a message body, so an extra pause there would be
		// wasted.
		_, isVariable := unparen(expr).(*ast.Ident)
		if method != "ReadMap" && (!isVariable || l.file.isShared(unparen(expr))) {
			l.writesSharedMap = true
		}
	}
}

func (l *accessList) add(method, operator string, expr ast.Expr, arguments ...string) {
	f := l.file
	if f.canQuote(expr) {
		text := f.quote(expr)
		operands := strings.Join(append([]string{operator + text}, arguments...), ", ")
		l.addCall(fmt.Sprintf("%s.%s(%d, %q, %s)", siteName, method, f.line(expr.Pos()), text, operands))
	}
}

func (l *accessList) addCall(call string) {
	for _, listed := range l.calls {
		if listed == call {
			return
		}
	}
	l.calls = append(l.calls, call)
}

// canQuote reports whether we can copy the expression into a hook call. It must be repeatable, and fit on one
// line, so that line numbers do not change.
func (f *sourceFile) canQuote(expr ast.Expr) bool {
	return !strings.Contains(f.quote(expr), "\n") && f.isRepeatable(expr)
}

// isRepeatable reports whether evaluating the expression once more has no effect, and gives the same value.
func (f *sourceFile) isRepeatable(expr ast.Expr) bool {
	isRepeatable := true
	ast.Inspect(expr, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncLit, *ast.CompositeLit:
			isRepeatable = false
		case *ast.CallExpr:
			isRepeatable = isRepeatable && (f.info.Types[node.Fun].IsType() || f.builtinName(node) == "len")
		default:
			isRepeatable = isRepeatable && !f.isEvent(node)
		}
		return isRepeatable
	})
	return isRepeatable
}

// isShared reports whether another goroutine may reach the expression's memory. That is true of global and
// captured variables, and of anything behind a pointer or a slice.
func (f *sourceFile) isShared(expr ast.Expr) bool {
	switch expr := unparen(expr).(type) {
	case *ast.Ident:
		variable, ok := f.info.ObjectOf(expr).(*types.Var)
		if !ok || variable.IsField() || expr.Name == "_" {
			return false
		}
		return f.captured[variable] || variable.Parent() == variable.Pkg().Scope()
	case *ast.StarExpr:
		return true
	case *ast.SelectorExpr:
		selection := f.info.Selections[expr]
		if selection == nil {
			return f.isShared(expr.Sel)
		}
		return selection.Kind() == types.FieldVal && (selection.Indirect() || f.isShared(expr.X))
	case *ast.IndexExpr:
		switch f.underlyingType(expr.X).(type) {
		case *types.Slice, *types.Pointer:
			return true
		case *types.Array:
			return f.isShared(expr.X)
		}
	}
	return false
}
