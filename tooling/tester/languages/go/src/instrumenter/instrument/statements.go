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
	// These insertions are the innermost, so they come last.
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

// point describes what follows, or precedes, a place at which a goroutine can be preempted.
type point struct {
	accessList
	hasEvent bool
	mayBlock bool
	// The hook that tells the loops around it what the events do, if any. See findMark.
	mark string
}

func (f *sourceFile) newPoint() *point {
	return &point{accessList: accessList{file: f}}
}

// noteEvents returns whether the expressions have any.
func (p *point) noteEvents(exprs ...ast.Expr) bool {
	events := p.file.findEvents(exprs...)
	for _, event := range events {
		p.hasEvent = true
		p.mayBlock = p.mayBlock || p.file.mayBlock(event)
		if mark := p.file.findMark(event); mark != "" && p.mark != "Observe" {
			p.mark = mark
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
	p.mark = "Observe"
}

// mayBlock reports whether an event can block outside of instrumented code. It only saves calls of Step.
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
	if p.mark != "" {
		hooks = append(hooks, hooksName+"."+p.mark+"()")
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
		// Hooks go before any labels, which must stay attached to their loops.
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

// describeStart describes what a statement does first, in the scope around it.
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
		// A later specification of a group may refer to an earlier one, which is not in scope yet.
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

// listTargets leaves out the variables that the assignment declares.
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

// instrumentWriteAfterCall covers `s.x = f()`. The write follows the call, so its hook follows the statement.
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
	// No statement can precede the `if` of an `else if`, so that gets a block of its own.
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

// Before Go 1.22 all iterations share a loop's variables, so the loop races with a goroutine that captures them.
// The hook for the loop's write begins the body. From 1.22 on, each iteration has a new address, and no race.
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
