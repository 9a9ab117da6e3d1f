// Inserts the hook calls that record which lines run, and their values. See hooks/recording.go.
//
// The calls are always compiled in, behind a run-time flag, so that a recorded replay runs the same binary as
// the original run. We never wrap an operand in a call, because that could change the order of evaluation. A
// hook evaluates a copy of the expression instead.

package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// The roles of a line, as in core/trace/src/trace/execution.ts.
const (
	rolePlumbing = "plumbing"
	roleMinor    = "minor"
	roleNormal   = "normal"
)

const maxNameBytes = 60

var errorType = types.Universe.Lookup("error").Type()

// records collects the recording hook calls for one line. Each call is an expression that evaluates to false.
type records struct {
	file      *sourceFile
	statement ast.Stmt
	line      int
	calls     []string
}

func (f *sourceFile) newRecords(statement ast.Stmt) *records {
	return &records{file: f, statement: statement, line: f.line(statement.Pos())}
}

func (r *records) add(function, format string, args ...any) {
	call := fmt.Sprintf("%s.%s(%d, %d, %s)", hooksName, function, r.file.index, r.line, fmt.Sprintf(format, args...))
	for _, listed := range r.calls {
		if listed == call {
			return
		}
	}
	r.calls = append(r.calls, call)
}

func (r *records) renderExpression() string {
	return fmt.Sprintf("%s.Host.IsRecording && (%s)", hooksName, strings.Join(r.calls, " || "))
}

func (r *records) insertBefore(pos token.Pos) {
	if len(r.calls) > 0 {
		r.file.insertBefore(pos, "_ = "+r.renderExpression()+"; ")
	}
}

func (r *records) addLine(headEnd token.Pos, role string) {
	r.addAction(headEnd, role, r.file.chooseAction(r.statement))
	switch r.statement.(type) {
	case *ast.CaseClause, *ast.CommClause, *ast.DeferStmt:
	case *ast.ForStmt:
		r.addReads()
	default:
		r.addReads()
		if !r.file.storesAfterCall(r.statement) {
			r.addWrites()
		}
	}
}

// storesAfterCall reports whether other code can run between the start of a statement and its write.
func (f *sourceFile) storesAfterCall(statement ast.Stmt) bool {
	assignment, ok := statement.(*ast.AssignStmt)
	return ok && len(f.findEvents(assignment.Rhs...)) > 0
}

// findChangedValue returns the value to show for a write that is not a plain assignment, or nil. For
// `delete(m, k)`, `clear(m)` and `m[f()] = v`, that is the whole map, because we cannot show the entry. For
// `*list = v`, it is `*list`.
func (f *sourceFile) findChangedValue(statement ast.Stmt) ast.Expr {
	writes := f.listStateWrites(statement)
	if len(writes) != 1 || f.storesAfterCall(statement) {
		return nil
	}
	target := writes[0].target
	if _, isIndirect := target.(*ast.StarExpr); isIndirect && f.holdsData(target) && f.canQuote(target) {
		return target
	}
	_, isCall := statement.(*ast.ExprStmt)
	if index, ok := target.(*ast.IndexExpr); ok && (isCall || !f.isRepeatable(index.Index)) {
		target = index.X
	} else if !isCall {
		return nil
	}
	if !isMap(f.underlyingType(target)) || !f.canQuote(target) {
		return nil
	}
	return target
}

func (r *records) addAction(headEnd token.Pos, role, action string) {
	if r.file.pkg.Name() == "maelstrom" {
		role = rolePlumbing
	}
	r.add("Line", "%d, %q", r.file.line(headEnd), role+" "+r.file.describeFlow(r.statement, action))
}

// addValues records the expressions' values. It skips those that are unsafe to evaluate twice, or
// uninformative.
func (r *records) addValues(exprs ...ast.Expr) {
	f := r.file
	for _, expr := range exprs {
		if expr != nil && f.canQuote(expr) && len(f.quote(expr)) <= maxNameBytes && f.isWorthShowing(expr) {
			r.add("Value", "%q, %s", f.quote(expr), f.quote(expr))
		}
	}
}

func (f *sourceFile) isWorthShowing(expr ast.Expr) bool {
	typed := f.info.Types[expr]
	// Skip shifts, because a shifted constant's type depends on its context, and would change inside a hook
	// call.
	hasShift := strings.Contains(f.quote(expr), "<<") || strings.Contains(f.quote(expr), ">>")
	if f.quote(expr) == "_" || typed.Value != nil || typed.IsNil() || typed.IsType() || hasShift {
		return false
	}
	switch f.underlyingType(expr).(type) {
	case nil, *types.Signature, *types.Chan, *types.Tuple, *types.Array:
		return false
	}
	name := strings.TrimPrefix(f.info.TypeOf(expr).String(), "*")
	return !strings.HasPrefix(name, "sync.") && !strings.HasPrefix(name, "context.") && name != "time.Time"
}

// addOperands records the operands of a condition. If an operand is not certain to be evaluated, as after &&,
// it is recorded only if it is a plain variable, which cannot panic.
func (r *records) addOperands(condition ast.Expr, isCertain bool) {
	switch expr := unparen(condition).(type) {
	case *ast.UnaryExpr:
		if expr.Op == token.NOT {
			r.addOperands(expr.X, isCertain)
		}
	case *ast.BinaryExpr:
		isCertain = isCertain && (isShortCircuit(expr) || len(r.file.findEvents(expr)) == 0)
		r.addOperands(expr.X, isCertain)
		r.addOperands(expr.Y, isCertain && !isShortCircuit(expr))
	case *ast.Ident:
		if !r.file.isError(expr) {
			r.addValues(expr)
		}
	default:
		if isCertain {
			r.addValues(expr)
		}
	}
}

func (f *sourceFile) isError(expr ast.Expr) bool {
	t := f.info.TypeOf(expr)
	return t != nil && types.Identical(t, errorType)
}

// recordStatement inserts the recording hooks for one statement. start is the position before the statement's
// labels.
func (f *sourceFile) recordStatement(start token.Pos, statement ast.Stmt) {
	before := f.newRecords(statement)
	switch s := statement.(type) {
	case *ast.BlockStmt, *ast.EmptyStmt:
	case *ast.CaseClause:
		before.addLine(s.Colon, roleNormal)
		start = s.Colon + 1
	case *ast.CommClause:
		before.addLine(s.Colon, roleNormal)
		if assignment, ok := s.Comm.(*ast.AssignStmt); ok {
			before.addValues(f.listStableTargets(assignment)...)
		}
		start = s.Colon + 1
	case *ast.IfStmt:
		before.addIf(s)
	case *ast.ForStmt:
		before.addLine(s.Body.Lbrace, roleNormal)
		if s.Init == nil {
			before.addOperands(s.Cond, true)
		}
	case *ast.RangeStmt:
		before.addLine(s.Body.Lbrace, roleNormal)
		before.addValues(f.findQuotableCollection(s.X))
	case *ast.SwitchStmt:
		before.addLine(s.Body.Lbrace, roleMinor)
		if s.Init == nil {
			before.addValues(s.Tag)
		}
	case *ast.TypeSwitchStmt:
		before.addLine(s.Body.Lbrace, roleNormal)
		before.addTypeSwitch(s)
	case *ast.SelectStmt:
		before.addLine(s.Body.Lbrace, roleMinor)
	default:
		before.addLine(statement.End(), f.chooseRole(statement))
		before.addInputs(statement)
		before.addOldValue(statement)
		before.insertBefore(start)
		f.recordResults(statement)
		return
	}
	before.insertBefore(start)
}

// findQuotableCollection returns the map of `links[n.ID()]`, whose entry cannot be shown without repeating the
// call. Otherwise a loop without iterations would show no value. Any other expression is returned as it is.
func (f *sourceFile) findQuotableCollection(expr ast.Expr) ast.Expr {
	if index, ok := unparen(expr).(*ast.IndexExpr); ok && !f.canQuote(index) {
		return f.findQuotableCollection(index.X)
	}
	return expr
}

// addOldValue records the value that a statement is about to overwrite. If the statement contains a call, it
// records only plain variables, because a pointer in the target may not be valid until that call returns.
func (r *records) addOldValue(statement ast.Stmt) {
	f := r.file
	if changed := f.findChangedValue(statement); changed != nil {
		hasEvent := false
		inspectHead(statement, func(node ast.Node) { hasEvent = hasEvent || f.isEvent(node) })
		if _, isVariable := changed.(*ast.Ident); isVariable || !hasEvent {
			r.add("OldValue", "%q, %s", f.quote(changed), f.quote(changed))
		}
	}
	assignment, ok := statement.(*ast.AssignStmt)
	if !ok || len(assignment.Lhs) > 1 || len(f.listWrittenState(statement)) == 0 || assignment.Tok == token.DEFINE {
		return
	}
	for _, target := range f.listStableTargets(assignment) {
		_, isVariable := target.(*ast.Ident)
		if f.isWorthShowing(target) && (isVariable || len(f.findEvents(assignment.Rhs...)) == 0) {
			r.add("OldValue", "%q, %s", f.quote(target), f.quote(target))
		}
	}
}

// chooseRole tells boilerplate, such as logging, from other simple statements.
func (f *sourceFile) chooseRole(statement ast.Stmt) string {
	switch s := statement.(type) {
	case *ast.DeferStmt:
		return roleMinor
	case *ast.DeclStmt:
		if !strings.Contains(f.quote(s), "=") {
			return roleMinor
		}
	case *ast.ExprStmt:
		if f.isLogging(s.X) {
			return roleMinor
		}
	}
	return roleNormal
}

func (f *sourceFile) isLogging(expr ast.Expr) bool {
	call, ok := expr.(*ast.CallExpr)
	if !ok || f.findCallee(call) == nil {
		return false
	}
	path := f.findCallee(call).Pkg().Path()
	return path == "fmt" || path == "log" || path == "log/slog"
}

// addInputs records the operands that are available before a simple statement runs.
func (r *records) addInputs(statement ast.Stmt) {
	var exprs []ast.Expr
	switch s := statement.(type) {
	case *ast.ReturnStmt:
		exprs = s.Results
		if len(r.file.findEvents(exprs...)) == 0 {
			r.addValues(exprs...)
		}
	case *ast.SendStmt:
		r.addOperands(s.Value, false)
	case *ast.ExprStmt:
		exprs = []ast.Expr{s.X}
	case *ast.AssignStmt:
		exprs = s.Rhs
		if assertion, ok := unparen(s.Rhs[0]).(*ast.TypeAssertExpr); ok && len(s.Lhs) == 2 && len(s.Rhs) == 1 {
			r.addAssertion(assertion.X, []ast.Expr{assertion.Type})
		}
	}
	if len(exprs) == 1 {
		r.addDecoding(exprs[0])
	}
}

func (r *records) addIf(statement *ast.IfStmt) {
	r.addLine(statement.Body.Lbrace, roleNormal)
	r.addInputs(statement.Init)
}

// recordCondition records the results of an `if` statement's init statement, and the operands of its
// condition.
func (f *sourceFile) recordCondition(statement *ast.IfStmt) {
	// The hooks return a plain bool, which cannot be combined with a named boolean type.
	if _, isPlain := f.info.TypeOf(statement.Cond).(*types.Basic); !isPlain {
		return
	}
	r := f.newRecords(statement)
	if assignment, ok := statement.Init.(*ast.AssignStmt); ok {
		r.addAssigned(assignment)
	}
	r.addOperands(statement.Cond, true)
	if len(r.calls) > 0 {
		f.insertBefore(statement.Cond.Pos(), "("+r.renderExpression()+") || ")
	}
	skip := f.newRecords(statement)
	skip.add("FalseCondition", "")
	f.insertAfter(statement.Cond.End(), " || ("+skip.renderExpression()+")")
}

// recordIteration inserts hooks at the start of a loop's body, to record the iteration and the loop
// variables.
func (f *sourceFile) recordIteration(loop ast.Stmt, body *ast.BlockStmt, variables ...ast.Expr) {
	r := f.newRecords(loop)
	r.addAction(body.Lbrace, roleNormal, "pass")
	for _, variable := range variables {
		if name, ok := variable.(*ast.Ident); ok {
			r.addValues(name)
		}
	}
	r.insertBefore(body.Lbrace + 1)
}

// recordResults inserts hooks after a simple statement, to record what it assigned. If the statement discards
// an error, we capture the error in a new variable. That needs a new block, unless the statement already
// declares variables.
func (f *sourceFile) recordResults(statement ast.Stmt) {
	r := f.newRecords(statement)
	dropped := fmt.Sprintf("%sDropped%d", hooksName, f.positions.Offset(statement.Pos()))
	blockStart := ""
	switch s := statement.(type) {
	case *ast.IncDecStmt:
		r.addValues(f.listStableTargets(&ast.AssignStmt{Lhs: []ast.Expr{s.X}})...)
	case *ast.DeclStmt:
		r.addDeclared(s.Decl.(*ast.GenDecl))
	case *ast.ExprStmt:
		r.addFilledArguments(s.X)
		if count := f.countResultsToError(s.X); count > 0 && !f.isLogging(s.X) {
			blockStart = "{ " + strings.Repeat("_, ", count-1) + dropped + " := "
			r.add("Outcome", `"", %s`, dropped)
		}
	case *ast.AssignStmt:
		r.addAssigned(s)
		last := s.Lhs[len(s.Lhs)-1]
		if len(s.Rhs) == 1 && f.countResultsToError(s.Rhs[0]) > 0 && f.quote(last) == "_" {
			f.insertAfter(last.End(), strings.TrimPrefix(dropped, "_"))
			r.add("Outcome", `"", %s`, dropped)
			if s.Tok != token.DEFINE {
				blockStart = fmt.Sprintf("{ var %s %s.Error; ", dropped, hooksName)
			}
		}
	}
	r.addValues(f.findChangedValue(statement))
	if f.storesAfterCall(statement) {
		r.addWrites()
	}
	if f.startsGoroutine(statement) {
		r.add("Started", "")
	}
	if blockStart != "" {
		f.insertBefore(statement.Pos(), blockStart)
		f.insertAfter(statement.End(), " }")
	}
	if len(r.calls) > 0 {
		f.insertAfter(statement.End(), "; _ = "+r.renderExpression())
	}
}

// countResultsToError returns the number of results of a call whose last result is an error, and otherwise 0.
func (f *sourceFile) countResultsToError(expr ast.Expr) int {
	if call, ok := expr.(*ast.CallExpr); !ok || !f.isEvent(call) {
		return 0
	}
	// These functions construct an error, so their result is not a failure.
	if callee := f.findCallee(expr.(*ast.CallExpr)); callee != nil {
		if callee.Pkg().Path() == "errors" || callee.FullName() == "fmt.Errorf" {
			return 0
		}
	}
	if f.isError(expr) {
		return 1
	}
	results, ok := f.info.TypeOf(expr).(*types.Tuple)
	if ok && results.Len() > 0 && types.Identical(results.At(results.Len()-1).Type(), errorType) {
		return results.Len()
	}
	return 0
}

func (r *records) addDeclared(declaration *ast.GenDecl) {
	if declaration.Tok != token.VAR {
		return
	}
	for _, spec := range declaration.Specs {
		if variables := spec.(*ast.ValueSpec); variables.Values != nil {
			for _, name := range variables.Names {
				r.addValues(name)
			}
		}
	}
}

func (r *records) addAssigned(assignment *ast.AssignStmt) {
	f := r.file
	last := assignment.Lhs[len(assignment.Lhs)-1]
	isCall := len(assignment.Rhs) == 1 && f.countResultsToError(assignment.Rhs[0]) > 0
	for _, target := range f.listStableTargets(assignment) {
		if isCall && target == last && f.isError(target) {
			r.add("Outcome", "%q, %s", f.quote(target), f.quote(target))
		} else {
			r.addValues(target)
		}
	}
	r.addFilledArguments(assignment.Rhs[0])
}

// listStableTargets returns the targets that still denote the same memory after the assignment.
func (f *sourceFile) listStableTargets(assignment *ast.AssignStmt) []ast.Expr {
	var targets []ast.Expr
	for _, target := range assignment.Lhs {
		_, isVariable := target.(*ast.Ident)
		// In `m[len(m)] = v`, the key changes.
		isAlone := len(assignment.Lhs) == 1 && !strings.Contains(f.quote(target), "(")
		if f.quote(target) != "_" && f.canQuote(target) && (isVariable || isAlone && f.keepsAddress(target, assignment)) {
			targets = append(targets, target)
		}
	}
	return targets
}

// addFilledArguments records x for each argument &x, because the call has probably changed it.
func (r *records) addFilledArguments(expr ast.Expr) {
	call, ok := expr.(*ast.CallExpr)
	if !ok {
		return
	}
	for _, argument := range call.Args {
		if pointer, ok := argument.(*ast.UnaryExpr); ok && pointer.Op == token.AND {
			if name, ok := pointer.X.(*ast.Ident); ok {
				r.addValues(name)
			}
		}
	}
}
