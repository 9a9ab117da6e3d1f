// Tells a recording where calls, goroutines and the ticks of a loop begin.

package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
)

// findEntries notes the first statement of each function. A function literal goes by the name of its variable.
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

// describeStructure returns the last field that parseStatement in record/process-recorder.ts reads.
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

// findWorkerState notes the variables that outlive a turn of a loop that receives from channels, and that the
// loop changes. They pass data from one execution to the next, as shared variables do.
func (f *sourceFile) findWorkerState() {
	f.workerState = map[types.Object]bool{}
	ast.Inspect(f.tree, func(node ast.Node) bool {
		loop, ok := node.(ast.Stmt)
		if !ok || !f.isOpenLoop(loop) {
			return true
		}
		_, receives := loop.(*ast.RangeStmt)
		var changed []types.Object
		ast.Inspect(loop, func(inner ast.Node) bool {
			switch inner := inner.(type) {
			case *ast.UnaryExpr:
				receives = receives || inner.Op == token.ARROW
			case ast.Stmt:
				for _, update := range f.listUpdates(inner) {
					target := update.target
					for findBase(target) != nil {
						target = findBase(target)
					}
					if name, ok := target.(*ast.Ident); ok && !f.isError(name) {
						changed = append(changed, f.info.Uses[name])
					}
				}
			}
			return true
		})
		for _, variable := range changed {
			if receives && variable != nil && variable.Pos() < loop.Pos() && variable.Pkg() == f.pkg {
				f.workerState[variable] = true
			}
		}
		// The variables of an inner loop last for only one turn.
		return !receives
	})
}

// startsGoroutine covers `go`, and the Go method of a WaitGroup or an errgroup.
func (f *sourceFile) startsGoroutine(statement ast.Stmt) bool {
	switch s := statement.(type) {
	case *ast.GoStmt:
		return true
	case *ast.ExprStmt:
		if call, ok := s.X.(*ast.CallExpr); ok {
			callee := f.findCallee(call)
			return callee != nil && callee.Name() == "Go" && (callee.Pkg().Name() == "sync" || callee.Pkg().Name() == "errgroup")
		}
	}
	return false
}
