// Decides where the hooks go: before statements, into conditions, and into loops.

package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

func (f *sourceFile) instrument() {
	f.findCapturedVariables()
	f.findEntries()
	f.findWorkerState()
	f.listedIterators = map[ast.Expr]bool{}
	ast.Inspect(f.tree, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			return !forbidsHooks(node)
		case *ast.BlockStmt:
			f.instrumentList(node.List)
		case *ast.CaseClause:
			f.instrumentList(node.Body)
		case *ast.CommClause:
			f.instrumentList(node.Body)
		case *ast.IfStmt:
			f.instrumentIf(node)
		case *ast.ForStmt:
			f.instrumentFor(node)
		case *ast.RangeStmt:
			f.instrumentRange(node)
		case *ast.CallExpr:
			f.instrumentIterator(node)
		}
		return true
	})
	// Wrap the locks last, because their insertions are the innermost.
	f.instrumentLocks()
}

// forbidsHooks reports whether a function must keep its stack small, or has opted out of race detection.
func forbidsHooks(function *ast.FuncDecl) bool {
	if function.Doc == nil {
		return false
	}
	for _, comment := range function.Doc.List {
		if comment.Text == "//go:nosplit" || comment.Text == "//go:norace" {
			return true
		}
	}
	return false
}

// point is a preemption point. It describes the code that is adjacent to the point, which determines the
// hooks to insert.
type point struct {
	accessList
	hasEvent bool
	mayBlock bool
	// The polling hook for the point's events, if any. See chooseLoopHook.
	loopHook string
}

func (f *sourceFile) newPoint() *point {
	return &point{accessList: accessList{file: f}}
}

// noteEvents updates the point for the calls and receives in the expressions, and reports whether there are
// any.
func (p *point) noteEvents(exprs ...ast.Expr) bool {
	events := p.file.findEvents(exprs...)
	for _, event := range events {
		p.hasEvent = true
		p.mayBlock = p.mayBlock || p.file.mayBlock(event)
		if loopHook := p.file.chooseLoopHook(event); loopHook != "" && p.loopHook != "Observe" {
			p.loopHook = loopHook
		}
	}
	return len(events) > 0
}

func (p *point) addExpressions(exprs ...ast.Expr) {
	p.noteEvents(exprs...)
	p.evaluate(exprs...)
}

func (p *point) addChannelOperation() {
	p.hasEvent = true
	p.mayBlock = true
	p.loopHook = "Observe"
}

// mayBlock reports whether an event can block in uninstrumented code. It is an optimization that avoids
// needless calls to Step.
func (f *sourceFile) mayBlock(event ast.Expr) bool {
	call, ok := event.(*ast.CallExpr)
	if !ok {
		return true
	}
	function := f.findCallee(call)
	if function == nil {
		return f.builtinName(call) == ""
	}
	if function.Pkg() == f.pkg || lockWrappers[function.FullName()] != "" {
		return false
	}
	return !nonBlockingPackages[function.Pkg().Path()]
}

var nonBlockingPackages = map[string]bool{
	"bytes": true, "errors": true, "fmt": true, "log": true, "maps": true, "math": true, "math/rand": true,
	"slices": true, "sort": true, "strconv": true, "strings": true, "sync/atomic": true,
}

// renderCalls returns the point's hooks, as expressions that are always false.
func (p *point) renderCalls(pos token.Pos) []string {
	var hooks []string
	if len(p.calls) > 0 || p.hasEvent {
		listAccesses := hooksName + ".NoAccesses"
		if len(p.calls) > 0 {
			listAccesses = fmt.Sprintf("func(%s *%s.Site) { %s }", siteName, hooksName, strings.Join(p.calls, "; "))
		}
		site := p.file.addSite(pos)
		condition := hooksName + ".Host.IsWatching"
		if p.writesSharedMap {
			condition = fmt.Sprintf("(%s.IsRareWrite(%d) || %s)", hooksName, site, condition)
		}
		hooks = append(hooks, fmt.Sprintf("%s && %s.At(%d, %s)", condition, hooksName, site, listAccesses))
	}
	if p.loopHook != "" {
		hooks = append(hooks, hooksName+"."+p.loopHook+"()")
	}
	if p.mayBlock {
		hooks = append(hooks, hooksName+".Step()")
	}
	return hooks
}

// renderStatement returns the point's hooks as a statement that declares nothing, so a goto may jump over it.
func (p *point) renderStatement(pos token.Pos) string {
	hooks := p.renderCalls(pos)
	if len(hooks) == 0 {
		return ""
	}
	return "_ = " + strings.Join(hooks, " || ") + "; "
}

func (f *sourceFile) insertPoint(at token.Pos, p *point, statement ast.Node) {
	if text := p.renderStatement(statement.Pos()); text != "" {
		f.insertBefore(at, text)
	}
}

func (f *sourceFile) instrumentList(statements []ast.Stmt) {
	for _, outer := range statements {
		// Insert hooks before any labels, because a label must stay attached to its loop.
		statement := outer
		for labeled, ok := statement.(*ast.LabeledStmt); ok; labeled, ok = statement.(*ast.LabeledStmt) {
			statement = labeled.Stmt
		}
		f.insertPoint(outer.Pos(), f.describeStart(statement), statement)
		f.markProgress(outer.Pos(), statement)
		switch statement := statement.(type) {
		case *ast.AssignStmt:
			f.instrumentWriteAfterCall(statement)
		case *ast.ForStmt:
			f.instrumentPolling(outer.Pos(), statement)
		case *ast.BranchStmt:
			if statement.Tok == token.GOTO {
				f.insertBefore(outer.Pos(), fmt.Sprintf("%s.Iterate(%d); ", hooksName, f.addSite(statement.Pos())))
			}
		}
		f.recordStatement(outer.Pos(), statement)
	}
}

// describeStart returns the preemption point before a statement. It covers only what the statement evaluates
// first, because the hook runs in the enclosing scope.
func (f *sourceFile) describeStart(statement ast.Stmt) *point {
	p := f.newPoint()
	switch s := statement.(type) {
	case *ast.ExprStmt:
		p.addExpressions(s.X)
	case *ast.ReturnStmt:
		p.addExpressions(s.Results...)
	case *ast.IncDecStmt:
		p.addAssignment([]ast.Expr{s.X}, nil)
	case *ast.AssignStmt:
		p.addAssignment(f.listTargets(s), s.Rhs)
	case *ast.DeclStmt:
		// Use only the first spec of a group. A later spec may refer to an earlier one, which is not in scope
		// at the hook.
		if specs := s.Decl.(*ast.GenDecl).Specs; len(specs) > 0 {
			if first, ok := specs[0].(*ast.ValueSpec); ok {
				p.addExpressions(first.Values...)
			}
		}
	case *ast.SendStmt:
		p.addExpressions(s.Chan, s.Value)
		p.addChannelOperation()
	case *ast.SelectStmt:
		p.addChannelOperation()
	case *ast.GoStmt:
		p.addExpressions(listOperands(s.Call)...)
	case *ast.DeferStmt:
		p.addExpressions(listOperands(s.Call)...)
	case *ast.IfStmt:
		return f.describeStart(s.Init)
	case *ast.ForStmt:
		return f.describeStart(s.Init)
	case *ast.SwitchStmt:
		if s.Init != nil || s.Tag == nil {
			return f.describeStart(s.Init)
		}
		p.addExpressions(s.Tag)
	case *ast.TypeSwitchStmt:
		if s.Init != nil {
			return f.describeStart(s.Init)
		}
		return f.describeStart(s.Assign)
	case *ast.RangeStmt:
		p.addRange(s)
	}
	return p
}

// listTargets returns an assignment's targets, without the variables that it declares.
func (f *sourceFile) listTargets(assignment *ast.AssignStmt) []ast.Expr {
	var targets []ast.Expr
	for _, target := range assignment.Lhs {
		if name, ok := target.(*ast.Ident); !ok || f.info.Uses[name] != nil {
			targets = append(targets, target)
		}
	}
	return targets
}

func (p *point) addAssignment(targets, values []ast.Expr) {
	if p.noteEvents(targets...) {
		return
	}
	if !p.noteEvents(values...) {
		for _, target := range targets {
			p.access("Write", target)
		}
	}
	p.evaluate(values...)
}

func (p *point) addRange(loop *ast.RangeStmt) {
	if p.noteEvents(loop.X) {
		p.evaluate(loop.X)
		p.startIterator(loop.X)
		return
	}
	switch p.file.underlyingType(loop.X).(type) {
	case *types.Chan:
		p.read(loop.X)
		p.addChannelOperation()
	case *types.Slice, *types.Map, *types.Basic:
		p.read(loop.X)
		p.accessMap("ReadMap", loop.X)
	}
}

// instrumentWriteAfterCall handles `s.x = f()`. The write happens after the call, so its hook goes after the
// statement.
func (f *sourceFile) instrumentWriteAfterCall(assignment *ast.AssignStmt) {
	if assignment.Tok == token.DEFINE || len(f.findEvents(assignment.Rhs...)) == 0 {
		return
	}
	p := f.newPoint()
	for _, target := range assignment.Lhs {
		if f.keepsAddress(target, assignment) {
			p.accessDirectly("Write", target)
		}
	}
	if text := p.renderStatement(assignment.Pos()); text != "" {
		f.insertAfter(assignment.End(), "; "+strings.TrimSuffix(text, "; "))
	}
}

// keepsAddress reports whether a target denotes the same memory after the assignment as during it. That holds
// for a variable, and for `s.x` and `s.m[k]` if the assignment does not also change `s` or `s.m`.
func (f *sourceFile) keepsAddress(target ast.Expr, assignment *ast.AssignStmt) bool {
	path := unparen(target)
	if _, isVariable := path.(*ast.Ident); isVariable {
		return true
	}
	if index, ok := path.(*ast.IndexExpr); ok && isMap(f.underlyingType(index.X)) {
		path = index.X
	}
	if selector, ok := path.(*ast.SelectorExpr); ok {
		path = selector.X
	}
	root, ok := path.(*ast.Ident)
	if !ok {
		return false
	}
	for _, other := range assignment.Lhs {
		if other != target && (f.quote(other) == root.Name || strings.HasPrefix(f.quote(target), f.quote(other))) {
			return false
		}
	}
	return true
}

func (f *sourceFile) instrumentIf(statement *ast.IfStmt) {
	f.recordCondition(statement)
	f.instrumentCondition(statement.Cond)
	// Turn `else if` into `else { if }`, so that we can insert hooks before the `if`.
	if next, ok := statement.Else.(*ast.IfStmt); ok {
		f.insertBefore(next.Pos(), "{ "+f.describeStart(next).renderStatement(next.Pos()))
		f.insertAfter(next.End(), " }")
		f.recordStatement(next.Pos(), next)
	}
}

// instrumentCondition gives each operand of && and || its own hook, which runs only if the operand does.
func (f *sourceFile) instrumentCondition(condition ast.Expr) {
	switch expr := condition.(type) {
	case *ast.ParenExpr:
		f.instrumentCondition(expr.X)
		return
	case *ast.UnaryExpr:
		if expr.Op == token.NOT {
			f.instrumentCondition(expr.X)
			return
		}
	case *ast.BinaryExpr:
		if isShortCircuit(expr) {
			f.instrumentCondition(expr.X)
			f.instrumentCondition(expr.Y)
			return
		}
	}
	// The hooks return a plain bool, which cannot be combined with a named boolean type.
	if _, isPlain := f.info.TypeOf(condition).(*types.Basic); !isPlain {
		return
	}
	p := f.newPoint()
	p.addExpressions(condition)
	if hooks := p.renderCalls(condition.Pos()); len(hooks) > 0 {
		f.insertBefore(condition.Pos(), "("+strings.Join(hooks, " || ")+" || ")
		f.insertAfter(condition.End(), ")")
	}
}

// instrumentFor instruments a three-clause loop.
//
// Before Go 1.22, all iterations share the loop's variables, so the increment races with a goroutine that
// captures them. We report that write at the start of the body. Since Go 1.22, each iteration's variable has
// a new address, so the same hook finds no race.
func (f *sourceFile) instrumentFor(loop *ast.ForStmt) {
	if init, ok := loop.Init.(*ast.AssignStmt); ok {
		f.recordIteration(loop, loop.Body, init.Lhs...)
	} else {
		f.recordIteration(loop, loop.Body)
	}
	if loop.Cond == nil {
		return
	}
	f.instrumentCondition(loop.Cond)
	init, hasInit := loop.Init.(*ast.AssignStmt)
	post, hasPost := loop.Post.(*ast.IncDecStmt)
	if !hasInit || !hasPost || len(f.findEvents(loop.Cond)) > 0 {
		return
	}
	if counter, ok := post.X.(*ast.Ident); ok && f.quote(init.Lhs[0]) == counter.Name {
		p := f.newPoint()
		p.accessDirectly("Write", counter)
		f.insertPoint(loop.Body.Lbrace+1, p, loop)
	}
}

func (f *sourceFile) instrumentRange(loop *ast.RangeStmt) {
	f.recordIteration(loop, loop.Body, loop.Key, loop.Value)
	p := f.newPoint()
	for _, variable := range []ast.Expr{loop.Key, loop.Value} {
		if name, ok := variable.(*ast.Ident); ok {
			p.accessDirectly("Write", name)
		}
	}
	_, p.mayBlock = f.underlyingType(loop.X).(*types.Chan)
	f.insertPoint(loop.Body.Lbrace+1, p, loop)
}
