// Lists the accesses that standard library functions make to their map and slice arguments.
//
// As in accesses.go, we list an access only if it is certain to happen. A search may stop at the first
// element, a sort does not write to a sorted slice, and a callback may take a lock.

package main

import (
	"fmt"
	"go/ast"
	"go/types"
	"strings"
)

// findLibraryName returns a name such as "maps.Keys" for a call of a declared function, and otherwise "".
func (f *sourceFile) findLibraryName(call *ast.CallExpr) string {
	if callee := f.findCallee(call); callee != nil {
		return callee.FullName()
	}
	return ""
}

// findIterated returns the collection behind an iterator, such as `m` for `maps.Keys(m)`, and otherwise nil. Making
// an iterator neither reads the collection nor synchronizes.
func (f *sourceFile) findIterated(expr ast.Expr) ast.Expr {
	call, ok := unparen(expr).(*ast.CallExpr)
	if !ok {
		return nil
	}
	switch f.findLibraryName(call) {
	case "maps.All", "maps.Keys", "maps.Values", "slices.All", "slices.Backward", "slices.Values":
		if f.canQuote(call.Args[0]) {
			return call.Args[0]
		}
	}
	return nil
}

// accessCollections lists what a library call does to the maps and slices that it is given. It lists nothing if an
// argument contains another call, which may take a lock first. A call that only makes an iterator is harmless.
func (l *accessList) accessCollections(call *ast.CallExpr) {
	f := l.file
	args := call.Args
	for _, arg := range args {
		if f.findIterated(arg) == nil && len(f.findEvents(arg)) > 0 {
			return
		}
	}
	switch f.findLibraryName(call) {
	case "maps.Clone", "maps.Equal", "maps.EqualFunc", "slices.Clone", "slices.Concat", "slices.Max", "slices.Min":
		for _, arg := range args {
			l.readCollection(arg)
		}
	case "maps.Collect", "slices.Collect", "slices.Sorted", "slices.SortedFunc", "slices.SortedStableFunc":
		l.consumeIterator(args[0])
	case "slices.AppendSeq":
		l.consumeIterator(args[1])
	case "slices.Contains", "slices.ContainsFunc", "slices.Index", "slices.IndexFunc", "slices.DeleteFunc",
		"slices.MaxFunc", "slices.MinFunc":
		l.addSliceHook("ReadFirstElement", args[0])
	case "maps.Copy":
		l.accessMap("ChangeMap", args[0])
		l.readCollection(args[1])
	case "maps.Insert":
		// Require a known iterator, because any other may take a lock before it yields.
		if f.findIterated(args[1]) != nil {
			l.accessMap("ChangeMap", args[0])
			l.consumeIterator(args[1])
		}
	case "maps.DeleteFunc":
		if f.quotePureCallback(args[1]) != "" {
			l.accessMap("ChangeMap", args[0])
		}
		l.readCollection(args[0])
	case "slices.Sort", "sort.Float64s", "sort.Ints", "sort.Strings":
		l.addSliceHook("Sort", args[0])
	case "slices.SortFunc", "slices.SortStableFunc":
		if compare := f.quotePureCallback(args[1]); compare != "" {
			order := fmt.Sprintf("%s.OrderBy(%s, %s)", hooksName, f.quote(args[0]), compare)
			l.addSliceHook("SortFunc", args[0], order)
		}
	case "slices.Reverse":
		l.addSliceHook("Reverse", args[0])
	case "slices.Delete":
		if f.canQuote(args[1]) && f.canQuote(args[2]) {
			l.addSliceHook("Delete", args[0], f.quote(args[1]), f.quote(args[2]))
		}
	case "slices.Insert":
		if count := f.quoteValueCount(call, 2); count != "" && f.canQuote(args[1]) {
			l.addSliceHook("Insert", args[0], f.quote(args[1]), count)
		}
	}
}

// readCollection lists a read of a whole map or slice.
func (l *accessList) readCollection(collection ast.Expr) {
	l.accessMap("ReadMap", collection)
	l.addSliceHook("ReadElements", collection)
}

// consumeIterator lists the read of a call that runs an iterator to its end.
func (l *accessList) consumeIterator(iterator ast.Expr) {
	if collection := l.file.findIterated(iterator); collection != nil {
		l.readCollection(collection)
		l.file.listedIterators[unparen(iterator)] = true
	}
}

// startIterator lists the read of a range loop. Its body may synchronize, so a slice's elements are left out.
func (l *accessList) startIterator(iterator ast.Expr) {
	if collection := l.file.findIterated(iterator); collection != nil {
		l.accessMap("ReadMap", collection)
		l.file.listedIterators[unparen(iterator)] = true
	}
}

// instrumentIterator wraps a map's iterator that is stored or passed on, so that it reports its own read.
func (f *sourceFile) instrumentIterator(call *ast.CallExpr) {
	collection := f.findIterated(call)
	if collection == nil || !isMap(f.underlyingType(collection)) || f.listedIterators[call] {
		return
	}
	text := f.quote(collection)
	f.insertBefore(call.Pos(), fmt.Sprintf("%s.WatchIterator(%q, %s, ", hooksName, text, text))
	f.insertAfter(call.End(), ")")
}

func (l *accessList) addSliceHook(method string, slice ast.Expr, arguments ...string) {
	if _, isSlice := l.file.underlyingType(slice).(*types.Slice); isSlice {
		l.add(method, "", slice, arguments...)
	}
}

// quotePureCallback returns a one-line copy of a function literal that only returns an expression, and cannot
// synchronize. It returns "" for any other callback.
func (f *sourceFile) quotePureCallback(callback ast.Expr) string {
	literal, ok := unparen(callback).(*ast.FuncLit)
	if !ok || len(literal.Body.List) != 1 {
		return ""
	}
	result, ok := literal.Body.List[0].(*ast.ReturnStmt)
	if !ok {
		return ""
	}
	for _, event := range f.findEvents(result.Results...) {
		call, isCall := event.(*ast.CallExpr)
		if !isCall || !comparisonFunctions[f.findLibraryName(call)] {
			return ""
		}
	}
	text := fmt.Sprintf("%s { %s }", f.quote(literal.Type), f.quote(result))
	if strings.Contains(text, "\n") {
		return ""
	}
	return text
}

// comparisonFunctions are the calls that a pure callback may contain.
var comparisonFunctions = map[string]bool{"cmp.Compare": true, "cmp.Or": true, "strings.Compare": true}
