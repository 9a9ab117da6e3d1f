// Inserts the hooks that tell a loop which computes from a loop which polls. hooks/polling.go explains the
// rule.

package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// watchedLoop is a loop that may poll.
type watchedLoop struct {
	*ast.ForStmt
	site int
	// The text of every expression within the conditions that can end the loop.
	exitOperands map[string]bool
}

// instrumentPolling adds the polling hooks to a loop, unless the loop counts towards a bound.
func (f *sourceFile) instrumentPolling(start token.Pos, statement *ast.ForStmt) {
	if statement.Cond != nil && statement.Post != nil && f.isComparison(statement.Cond) {
		return
	}
	loop := watchedLoop{statement, f.addSite(statement.Pos()), f.listExitOperands(statement)}
	f.loops = append(f.loops, loop)
	f.insertBefore(start, fmt.Sprintf("%s.EnterLoop(%d); ", hooksName, loop.site))
	f.insertBefore(loop.Body.Lbrace+1, fmt.Sprintf("%s.Iterate(%d); ", hooksName, loop.site))
	// Go allows nothing to be inserted before the post statement, so put its hooks at the start of the body.
	f.markProgress(loop.Body.Lbrace+1, loop.Post)
}

func (f *sourceFile) isComparison(condition ast.Expr) bool {
	binary, ok := unparen(condition).(*ast.BinaryExpr)
	if !ok {
		return false
	}
	switch binary.Op {
	case token.LSS, token.LEQ, token.GTR, token.GEQ:
		return true
	case token.LAND:
		return f.isComparison(binary.X) || f.isComparison(binary.Y)
	}
	return false
}

func (f *sourceFile) listExitOperands(loop *ast.ForStmt) map[string]bool {
	operands := map[string]bool{}
	if loop.Cond != nil {
		f.collectOperands(loop.Cond, operands)
	}
	for _, statement := range loop.Body.List {
		if branch, ok := statement.(*ast.IfStmt); ok && endsWithExit(branch.Body) {
			f.collectOperands(branch.Cond, operands)
		}
	}
	return operands
}

func (f *sourceFile) collectOperands(root ast.Expr, operands map[string]bool) {
	ast.Inspect(root, func(node ast.Node) bool {
		if operand, ok := node.(ast.Expr); ok {
			operands[f.quote(operand)] = true
		}
		return true
	})
}

func endsWithExit(block *ast.BlockStmt) bool {
	if len(block.List) == 0 {
		return false
	}
	switch last := block.List[len(block.List)-1].(type) {
	case *ast.ReturnStmt:
		return true
	case *ast.BranchStmt:
		return last.Tok == token.BREAK
	}
	return false
}

// update is a statement's change of a variable, a field, an element or a map.
type update struct {
	target ast.Expr
	// Whether the new value derives from the old one, as in `i++` or `queue = queue[1:]`.
	isIncremental bool
}

func (f *sourceFile) listUpdates(statement ast.Stmt) []update {
	var updates []update
	switch s := statement.(type) {
	case *ast.IncDecStmt:
		updates = append(updates, update{s.X, true})
	case *ast.ExprStmt:
		if call, ok := s.X.(*ast.CallExpr); ok && f.builtinName(call) == "delete" {
			updates = append(updates, update{call.Args[0], true})
		}
	case *ast.AssignStmt:
		operands := map[string]bool{}
		for _, value := range s.Rhs {
			f.collectOperands(value, operands)
		}
		isCompound := s.Tok != token.ASSIGN && s.Tok != token.DEFINE
		for _, target := range f.listTargets(s) {
			updates = append(updates, update{target, isCompound || operands[f.quote(target)]})
		}
	}
	return updates
}

// markProgress inserts the hooks for the updates of a statement, which may be nil.
func (f *sourceFile) markProgress(at token.Pos, statement ast.Stmt) {
	hasChange := false
	for _, update := range f.listUpdates(statement) {
		name, isVariable := unparen(update.target).(*ast.Ident)
		hasChange = hasChange || !isVariable || f.isShared(name)
		for _, loop := range f.loops {
			if at <= loop.Body.Lbrace || at > loop.Body.Rbrace {
				continue
			}
			// Ignore a variable that is declared in the body, because it does not outlive the iteration.
			if isVariable && f.info.Uses[name].Pos() > loop.Body.Lbrace && !f.isShared(name) {
				continue
			}
			hasChange = true
			if update.isIncremental && loop.exitOperands[f.quote(update.target)] {
				f.insertBefore(at, fmt.Sprintf("%s.Advance(%d); ", hooksName, loop.site))
			}
		}
	}
	if hasChange {
		f.insertBefore(at, hooksName+".Changes++; ")
	}
}

// observingPackages are the standard packages that reach other goroutines, the clock or the outside.
var observingPackages = map[string]bool{
	"context": true, "log": true, "net": true, "os": true, "runtime": true, "sync": true, "sync/atomic": true,
	"time": true,
}

// chooseLoopHook returns the polling hook for a call or a receive: "Observe" or "Change". It returns "" for a
// call to the user's code, which has its own hooks.
func (f *sourceFile) chooseLoopHook(event ast.Expr) string {
	call, isCall := event.(*ast.CallExpr)
	if !isCall {
		return "Observe"
	}
	function := f.findCallee(call)
	if function == nil || f.tables.ownPackages[function.Pkg().Path()] {
		return ""
	}
	path := function.Pkg().Path()
	// Assume that any dependency may observe other goroutines. For example, `for n.ID() == "" {}` polls.
	isDependency := strings.Contains(strings.Split(path, "/")[0], ".")
	if isDependency || observingPackages[path] {
		return "Observe"
	}
	return "Change"
}

// findCallee returns nil for a built-in function, a function value, and the method of `error`.
func (f *sourceFile) findCallee(call *ast.CallExpr) *types.Func {
	function, ok := f.info.Uses[findCalledName(call)].(*types.Func)
	if !ok || function.Pkg() == nil {
		return nil
	}
	return function
}
