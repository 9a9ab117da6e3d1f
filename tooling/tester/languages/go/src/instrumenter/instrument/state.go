// Inserts the hooks that record which objects and keys a statement accesses. See hooks/state.go.

package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// goroutineScope takes the place of the package name for a variable that is private to each goroutine.
const goroutineScope = "go"

// statePath describes how an expression reaches state from a variable. Take `cache.byKey[k]`, where cache is
// a global struct. The labels are the package, "cache" and ".byKey". The root is `cache.byKey`, and the only
// step is `k`.
type statePath struct {
	// Empty for a local variable.
	labels []string
	// The longest part that can be evaluated without following a pointer.
	root  ast.Expr
	steps []string
	// Whether the path has a `*`.
	isIndirect bool
}

// stateWrite is a write to state. Its kind is one of ACCESS_KINDS in host/src/record/drafts.ts.
type stateWrite struct {
	kind   string
	target ast.Expr
}

func (f *sourceFile) listStateWrites(statement ast.Stmt) []stateWrite {
	var writes []stateWrite
	inspectHead(statement, func(node ast.Node) {
		switch node := node.(type) {
		case *ast.IncDecStmt:
			writes = append(writes, stateWrite{"change", node.X})
		case *ast.AssignStmt:
			kind := "change"
			if node.Tok == token.ASSIGN || node.Tok == token.DEFINE {
				kind = "assign"
			}
			for _, target := range f.listTargets(node) {
				writes = append(writes, stateWrite{kind, target})
			}
		case *ast.CallExpr:
			container := f.findChangedContainer(node)
			switch {
			case f.builtinName(node) == "delete" && len(node.Args) == 2:
				writes = append(writes, stateWrite{"assign", &ast.IndexExpr{X: node.Args[0], Index: node.Args[1]}})
			case f.builtinName(node) == "clear":
				writes = append(writes, stateWrite{"clear", node.Args[0]})
			case container != nil && isAtomicStore(f.findCallee(node)):
				writes = append(writes, stateWrite{"assign", container})
			case container != nil:
				writes = append(writes, stateWrite{"change", container})
			}
		}
	})
	return writes
}

func isAtomicStore(callee *types.Func) bool {
	return callee.Pkg().Name() == "atomic" && strings.HasPrefix(callee.Name(), "Store")
}

func (r *records) addWrites() {
	for _, write := range r.file.listStateWrites(r.statement) {
		if path := r.findPath(write.target); path != nil {
			r.addAccess(write.kind, path)
		}
	}
}

// addReads records the state that the statement's header reads. For `a.b.c`, it records only the whole path,
// and not `a.b`. It skips the targets of writes.
func (r *records) addReads() {
	covered := map[ast.Node]bool{}
	cover := func(expr ast.Expr) {
		for ; expr != nil; expr = findBase(expr) {
			covered[expr] = true
		}
	}
	for _, write := range r.file.listStateWrites(r.statement) {
		cover(write.target)
	}
	inspectHead(r.statement, func(node ast.Node) {
		expr, ok := node.(ast.Expr)
		if !ok || covered[expr] {
			return
		}
		path := r.findPath(expr)
		if path == nil {
			return
		}
		cover(expr)
		if isReference(r.statement, expr) {
			r.addAccess("refer", path)
		} else if r.file.holdsData(expr) {
			r.addAccess("read", path)
		}
	})
}

// holdsData reports whether the expression is plain data or an atomic value. Locks and pointers are not data:
// a pointer's methods record their own accesses.
func (f *sourceFile) holdsData(expr ast.Expr) bool {
	switch f.underlyingType(expr).(type) {
	case *types.Basic, *types.Map, *types.Slice:
		return true
	case *types.Struct:
		return strings.HasPrefix(f.info.TypeOf(expr).String(), "sync/atomic.")
	}
	return false
}

// isReference reports whether a statement only names or returns the value, as `log := logs[key]` does.
func isReference(statement ast.Stmt, expr ast.Expr) bool {
	switch s := statement.(type) {
	case *ast.AssignStmt:
		return s.Tok == token.DEFINE && s.Rhs[0] == expr
	case *ast.IfStmt:
		return isReference(s.Init, expr)
	case *ast.ReturnStmt:
		return len(s.Results) > 0 && s.Results[0] == expr
	}
	return false
}

// findBase returns the x of `x.f`, `x[k]`, `&x`, `*x` and `(x)`, and otherwise nil.
func findBase(expr ast.Expr) ast.Expr {
	switch expr := expr.(type) {
	case *ast.ParenExpr:
		return expr.X
	case *ast.StarExpr:
		return expr.X
	case *ast.SelectorExpr:
		return expr.X
	case *ast.IndexExpr:
		return expr.X
	case *ast.UnaryExpr:
		if expr.Op == token.AND {
			return expr.X
		}
	}
	return nil
}

// findPath returns nil unless the expression is a path from a variable that is in scope before the statement.
func (r *records) findPath(expr ast.Expr) *statePath {
	f := r.file
	if name, ok := expr.(*ast.Ident); ok {
		variable, ok := f.info.Uses[name].(*types.Var)
		if !ok || variable.IsField() || variable.Pkg() != f.pkg || r.declares(variable.Name()) {
			return nil
		}
		if f.isShared(name) {
			return &statePath{root: name, labels: []string{f.pkg.Name(), name.Name}}
		}
		if f.workerState[variable] {
			return &statePath{root: name, labels: []string{goroutineScope, name.Name}}
		}
		return &statePath{root: name}
	}
	if findBase(expr) == nil {
		return nil
	}
	path := r.findPath(findBase(expr))
	if path == nil {
		return nil
	}
	switch expr := expr.(type) {
	case *ast.StarExpr:
		path.isIndirect = true
	case *ast.IndexExpr:
		path.steps = append(path.steps, r.renderKey(expr.Index))
	case *ast.SelectorExpr:
		selection := f.info.Selections[expr]
		if selection == nil || selection.Kind() != types.FieldVal {
			return nil
		}
		if len(path.steps) > 0 || path.isIndirect || selection.Indirect() {
			for _, index := range selection.Index() {
				path.steps = append(path.steps, fmt.Sprintf("%s.Field(%d)", hooksName, index))
			}
			break
		}
		path.root = expr
		if len(path.labels) > 0 {
			path.labels = append(path.labels, "."+expr.Sel.Name)
		}
	}
	return path
}

func (r *records) declares(name string) bool {
	isDeclared := false
	inspectHead(r.statement, func(node ast.Node) {
		if other, ok := node.(*ast.Ident); ok && other.Name == name && r.file.info.Defs[other] != nil {
			isDeclared = true
		}
	})
	return isDeclared
}

// renderKey returns the hook's argument for a map key or an index. It returns Unknown if evaluating the key
// early could cause a panic that the statement itself would not.
func (r *records) renderKey(key ast.Expr) string {
	f := r.file
	_, isBasic := f.underlyingType(key).(*types.Basic)
	path := r.findPath(key)
	if !isBasic || !f.canQuote(key) || path == nil {
		return hooksName + ".Unknown"
	}
	isCertain := true
	inspectHead(r.statement, func(node ast.Node) {
		binary, ok := node.(*ast.BinaryExpr)
		isCertain = isCertain && !f.isEvent(node) && !(ok && isShortCircuit(binary))
	})
	_, isAssignment := r.statement.(*ast.AssignStmt)
	if (len(path.steps) > 0 || path.isIndirect) && !(isCertain && isAssignment) {
		return hooksName + ".Unknown"
	}
	return f.quote(key)
}

func (r *records) addAccess(kind string, path *statePath) {
	f := r.file
	rootType := f.underlyingType(path.root)
	_, isSlice := rootType.(*types.Slice)
	isObject := isPointer(rootType) || isMap(rootType)
	isRebinding := len(path.steps) == 0 && !path.isIndirect && (kind == "assign" || kind == "refer")
	isLocal := len(path.labels) == 0
	// A local variable leads to shared state only through a pointer or a map.
	if isLocal && (!isObject || isRebinding) {
		return
	}
	if !f.canQuote(path.root) || f.pkg.Name() == "maelstrom" {
		return
	}
	// Skip a local map[string]any. It is usually a decoded message and not state, and every hook slows down
	// the build.
	if isLocal && strings.ReplaceAll(rootType.String(), "interface{}", "any") == "map[string]any" {
		return
	}
	// Pass the root only if the hook can follow it. Passing any other value could allocate.
	root := "0"
	if isObject || isSlice {
		root = f.quote(path.root)
	}
	description := strings.Join(append([]string{kind}, path.labels...), " ")
	r.add("Access", "%q, %s", description, strings.Join(append([]string{root}, path.steps...), ", "))
}
