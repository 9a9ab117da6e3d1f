// Finds the structure that the recorder needs to group lines: function entries, goroutine starts and worker
// loops.

package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
)

// findEntries finds the first statement of each function. A function literal is named after the variable that
// it is assigned to.
func (f *sourceFile) findEntries() {
	f.entries = map[ast.Stmt]string{}
	names := map[ast.Expr]string{}
	ast.Inspect(f.tree, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.AssignStmt:
			if name, ok := node.Lhs[0].(*ast.Ident); ok {
				names[node.Rhs[0]] = name.Name
			}
		case *ast.FuncDecl:
			if node.Body != nil {
				f.addEntry(node.Body, node.Name.Name)
			}
		case *ast.FuncLit:
			f.addEntry(node.Body, names[node])
		}
		return true
	})
}

func (f *sourceFile) addEntry(statement ast.Stmt, name string) {
	switch s := statement.(type) {
	case *ast.BlockStmt:
		if len(s.List) > 0 {
			f.addEntry(s.List[0], name)
		}
	case *ast.LabeledStmt:
		f.addEntry(s.Stmt, name)
	default:
		f.entries[statement] = name
	}
}

// describeStructure marks a function's first statement, or an iteration of an open loop. The result is the
// last field that parseStatement in record/process-recorder.ts reads.
func (f *sourceFile) describeStructure(statement ast.Stmt, action string) string {
	if name, isEntry := f.entries[statement]; isEntry && action != "pass" {
		return "func," + name
	}
	if action == "pass" && f.isOpenLoop(statement) {
		if _, isOverChannel := statement.(*ast.RangeStmt); isOverChannel {
			return fmt.Sprintf("channel,%d", f.line(statement.End()))
		}
		return fmt.Sprintf("loop,%d", f.line(statement.End()))
	}
	return ""
}

// isOpenLoop reports whether a loop may run for as long as the node does, unlike a loop over a collection.
func (f *sourceFile) isOpenLoop(statement ast.Stmt) bool {
	switch loop := statement.(type) {
	case *ast.ForStmt:
		return loop.Cond == nil || loop.Post == nil
	case *ast.RangeStmt:
		_, isChannel := f.underlyingType(loop.X).(*types.Chan)
		return isChannel
	}
	return false
}

// findWorkerState finds the state of worker loops, which are open loops that receive from a channel. Their
// state is the variables that are declared before the loop, and changed in it. Like shared variables, these
// carry data from one message to the next.
func (f *sourceFile) findWorkerState() {
	f.workerState = map[types.Object]bool{}
	ast.Inspect(f.tree, func(node ast.Node) bool {
		loop, ok := node.(ast.Stmt)
		if !ok || !f.isOpenLoop(loop) {
			return true
		}
		receives := receivesFromChannel(loop)
		changed := f.listChangedVariables(loop)
		for _, variable := range changed {
			if receives && variable != nil && variable.Pos() < loop.Pos() && variable.Pkg() == f.pkg {
				f.workerState[variable] = true
			}
		}
		// Skip loops nested in a worker loop, because their variables last for only one of its iterations.
		return !receives
	})
}

// receivesFromChannel reports whether an open loop ranges over a channel, or contains a receive.
func receivesFromChannel(loop ast.Stmt) bool {
	_, receives := loop.(*ast.RangeStmt)
	ast.Inspect(loop, func(node ast.Node) bool {
		if unary, ok := node.(*ast.UnaryExpr); ok && unary.Op == token.ARROW {
			receives = true
		}
		return true
	})
	return receives
}

// listChangedVariables returns the variables that the loop updates in whole or in part, except errors.
func (f *sourceFile) listChangedVariables(loop ast.Stmt) []types.Object {
	var changed []types.Object
	ast.Inspect(loop, func(node ast.Node) bool {
		statement, ok := node.(ast.Stmt)
		if !ok {
			return true
		}
		for _, update := range f.listUpdates(statement) {
			target := update.target
			for findBase(target) != nil {
				target = findBase(target)
			}
			if name, ok := target.(*ast.Ident); ok && !f.isError(name) {
				changed = append(changed, f.info.Uses[name])
			}
		}
		return true
	})
	return changed
}

// startsGoroutine reports whether the statement is `go`, or calls the Go method of a WaitGroup or an
// errgroup.
func (f *sourceFile) startsGoroutine(statement ast.Stmt) bool {
	switch s := statement.(type) {
	case *ast.GoStmt:
		return true
	case *ast.ExprStmt:
		if call, ok := s.X.(*ast.CallExpr); ok {
			callee := f.findCallee(call)
			if callee == nil || callee.Name() != "Go" {
				return false
			}
			return callee.Pkg().Name() == "sync" || callee.Pkg().Name() == "errgroup"
		}
	}
	return false
}
