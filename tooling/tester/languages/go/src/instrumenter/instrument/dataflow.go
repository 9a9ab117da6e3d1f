// Describes a statement for the recorder: what it does, and which node state it reads and writes. The host
// uses this to trace a value from a reply back to the handlers that stored it.
//
// State is identified by name. "total" is a global variable, a captured variable, or a worker loop's
// variable. ".total" is a field of any struct.

package main

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// describeFlow returns the fields that parseStatement in record/process-recorder.ts reads.
func (f *sourceFile) describeFlow(statement ast.Stmt, action string) string {
	var reads, declared []string
	inspectHead(statement, func(node ast.Node) {
		name, ok := node.(*ast.Ident)
		if !ok || f.nameState(name) == "" {
			return
		}
		if f.info.Uses[name] != nil {
			reads = append(reads, f.nameState(name))
		} else {
			declared = append(declared, name.Name)
		}
	})
	fields := []string{action}
	for _, names := range [][]string{reads, f.listWrittenState(statement), declared} {
		fields = append(fields, joinDistinct(names))
	}
	return strings.Join(append(fields, f.describeStructure(statement, action)), " ")
}

func joinDistinct(names []string) string {
	var distinct []string
	isListed := map[string]bool{}
	for _, name := range names {
		if !isListed[name] {
			distinct = append(distinct, name)
		}
		isListed[name] = true
	}
	return strings.Join(distinct, ",")
}

// inspectHead visits a statement's header, such as the condition of an `if`. It skips nested statements,
// which are recorded separately.
func inspectHead(statement ast.Stmt, visit func(ast.Node)) {
	end := statement.End()
	switch s := statement.(type) {
	case *ast.IfStmt:
		end = s.Body.Lbrace
	case *ast.CaseClause:
		end = s.Colon
	case *ast.CommClause:
		end = s.Colon
	}
	ast.Inspect(statement, func(node ast.Node) bool {
		switch node.(type) {
		case nil, *ast.BlockStmt, *ast.FuncLit, *ast.StructType:
			return false
		}
		if node.Pos() < end {
			visit(node)
		}
		return node.Pos() < end
	})
}

// nameState returns the innermost name of a target, such as ".queue" for `s.peers[id].queue[0]`, or else "".
func (f *sourceFile) nameState(expr ast.Expr) string {
	switch expr := unparen(expr).(type) {
	case *ast.IndexExpr:
		return f.nameState(expr.X)
	case *ast.StarExpr:
		return f.nameState(expr.X)
	case *ast.UnaryExpr:
		return f.nameState(expr.X)
	case *ast.SelectorExpr:
		return f.nameState(expr.Sel)
	case *ast.Ident:
		if variable, ok := f.info.ObjectOf(expr).(*types.Var); ok && variable.IsField() {
			return "." + expr.Name
		}
		if f.isShared(expr) || f.workerState[f.info.ObjectOf(expr)] {
			return expr.Name
		}
	}
	return ""
}

func (f *sourceFile) listWrittenState(statement ast.Stmt) []string {
	var targets []ast.Expr
	for _, update := range f.listUpdates(statement) {
		_, isField := update.target.(*ast.SelectorExpr)
		_, isAssignment := statement.(*ast.AssignStmt)
		// A field of a local struct is not node state, but a map that is stored in the field may be.
		if !isField || !isAssignment || f.isShared(update.target) {
			targets = append(targets, update.target)
		}
	}
	inspectHead(statement, func(node ast.Node) {
		switch node := node.(type) {
		case *ast.SendStmt:
			targets = append(targets, node.Chan)
		case *ast.CallExpr:
			targets = append(targets, f.findChangedContainer(node))
		}
	})
	var names []string
	for _, target := range targets {
		if name := f.nameState(target); name != "" {
			names = append(names, name)
		}
	}
	return names
}

// findChangedContainer returns the atomic value or the sync.Map that a call may change, or else nil.
func (f *sourceFile) findChangedContainer(call *ast.CallExpr) ast.Expr {
	callee := f.findCallee(call)
	selector, ok := call.Fun.(*ast.SelectorExpr)
	if callee == nil || !ok || len(call.Args) == 0 {
		return nil
	}
	name := callee.Name()
	isAtomicWrite := callee.Pkg().Path() == "sync/atomic" && !strings.HasPrefix(name, "Load")
	isMapWrite := strings.HasPrefix(callee.FullName(), "(*sync.Map).") && name != "Load" && name != "Range"
	if !isAtomicWrite && !isMapWrite {
		return nil
	}
	if f.info.Selections[selector] == nil {
		return call.Args[0]
	}
	return selector.X
}

// chooseAction returns one of LINE_ACTIONS in core/trace/src/trace/execution.ts.
func (f *sourceFile) chooseAction(statement ast.Stmt) string {
	switch s := statement.(type) {
	case *ast.IfStmt:
		if test, ok := s.Cond.(*ast.BinaryExpr); ok && test.Op == token.NEQ && f.isError(test.X) {
			return "check"
		}
		if count := len(s.Body.List); count > 0 && f.isJump(s.Body.List[count-1]) {
			return "guard"
		}
		return "branch"
	case *ast.CaseClause, *ast.CommClause, *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
		return "branch"
	case *ast.RangeStmt, *ast.ForStmt:
		return "loop"
	case *ast.ExprStmt:
		if call, ok := s.X.(*ast.CallExpr); ok {
			if callee := f.findCallee(call); callee != nil && lockWrappers[callee.FullName()] != "" {
				return "lock"
			}
		}
	}
	var computes, calls bool
	inspectHead(statement, func(node ast.Node) {
		computes = computes || f.isComputation(node)
		calls = calls || f.isEvent(node) && !f.isIncidentalCall(node)
	})
	switch {
	case computes:
		return "compute"
	case f.isJump(statement):
		return "jump"
	case calls:
		return "call"
	}
	return "copy"
}

func (f *sourceFile) isJump(statement ast.Stmt) bool {
	switch s := statement.(type) {
	case *ast.ReturnStmt, *ast.BranchStmt:
		return true
	case *ast.ExprStmt:
		call, ok := s.X.(*ast.CallExpr)
		return ok && f.builtinName(call) == "panic"
	}
	return false
}

// isComputation reports whether a node makes a new value, picks one from a collection, or replaces one.
func (f *sourceFile) isComputation(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.IncDecStmt, *ast.SliceExpr:
		return true
	case *ast.BinaryExpr:
		return f.info.Types[node].Value == nil
	case *ast.IndexExpr:
		index := f.info.Types[node.Index]
		return index.Value == nil && !index.IsType()
	case *ast.AssignStmt:
		name, isVariable := node.Lhs[0].(*ast.Ident)
		if node.Tok == token.ASSIGN {
			return isVariable && name.Name != "_" && !f.isError(name)
		}
		return node.Tok != token.DEFINE
	case *ast.CallExpr:
		name := f.builtinName(node)
		return name == "append" || name == "max" || name == "min" || name == "len"
	}
	return false
}

// isIncidentalCall reports whether a call only encodes, decodes or formats a value, or manages a context.
func (f *sourceFile) isIncidentalCall(node ast.Node) bool {
	call, ok := node.(*ast.CallExpr)
	if !ok {
		return false
	}
	callee := f.findCallee(call)
	if callee == nil {
		t := f.info.TypeOf(call.Fun)
		return t != nil && t.String() == "context.CancelFunc"
	}
	switch callee.Pkg().Path() {
	case "context", "encoding/json", "fmt", "strconv":
		return true
	}
	return false
}
