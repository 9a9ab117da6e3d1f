// Defines sourceFile, which instruments a file by collecting text insertions and applying them all at the
// end.

package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"sort"
	"strings"
)

// We add our code to two standard packages that are empty on WebAssembly. The generated tables change with
// every edit, so they get a separate package, which lets Go reuse its cached build of the hooks.
const (
	hooksImportPath  = "runtime/race"
	tablesImportPath = "runtime/asan"
)

// The names that inserted code uses. They must not shadow the user's, or be shadowed by them.
const (
	hooksName = "_glomers"
	siteName  = "_glomersSite"
)

// sourceFile is one of the user's files, with the text that is to be inserted into it.
type sourceFile struct {
	ownFile
	// The file's index in the tables.
	index     int
	text      string
	tree      *ast.File
	positions *token.File
	pkg       *types.Package
	info      *types.Info
	tables    *tables
	// The local variables that a function literal uses, but does not declare.
	captured map[*types.Var]bool
	// The local variables in which a worker keeps its state. See findWorkerState.
	workerState map[types.Object]bool
	// The first statement of each function, with the function's name.
	entries map[ast.Stmt]string
	// The iterators that are consumed where they are made, so that their statement lists their reads.
	listedIterators map[ast.Expr]bool
	// The loops that have been instrumented so far.
	loops      []watchedLoop
	insertions []insertion
}

type insertion struct {
	offset int
	text   string
	// Whether the text belongs to the code before it, rather than to the code after it.
	isSuffix bool
}

// insertBefore and insertAfter nest correctly, provided that outer nodes are handled before inner ones.
func (f *sourceFile) insertBefore(pos token.Pos, text string) {
	f.insertions = append(f.insertions, insertion{f.positions.Offset(pos), text, false})
}

func (f *sourceFile) insertAfter(end token.Pos, text string) {
	f.insertions = append([]insertion{{f.positions.Offset(end), text, true}}, f.insertions...)
}

func (f *sourceFile) render() string {
	imports := fmt.Sprintf("; import %s %q; import _ %q", hooksName, hooksImportPath, tablesImportPath)
	f.insertAfter(f.tree.Name.End(), imports)
	sort.SliceStable(f.insertions, func(i, j int) bool {
		a, b := f.insertions[i], f.insertions[j]
		if a.offset != b.offset {
			return a.offset < b.offset
		}
		return a.isSuffix && !b.isSuffix
	})
	var result strings.Builder
	copied := 0
	for _, insertion := range f.insertions {
		result.WriteString(f.text[copied:insertion.offset])
		result.WriteString(insertion.text)
		copied = insertion.offset
	}
	result.WriteString(f.text[copied:])
	return result.String()
}

// line ignores //line directives, because reports quote the file itself.
func (f *sourceFile) line(pos token.Pos) int {
	return f.positions.PositionFor(pos, false).Line
}

func (f *sourceFile) quote(node ast.Node) string {
	return f.text[f.positions.Offset(node.Pos()):f.positions.Offset(node.End())]
}

// underlyingType returns nil for an expression without a type, such as the name of a package.
func (f *sourceFile) underlyingType(expr ast.Expr) types.Type {
	if t := f.info.TypeOf(expr); t != nil {
		return t.Underlying()
	}
	return nil
}

func (f *sourceFile) findCapturedVariables() {
	f.captured = map[*types.Var]bool{}
	ast.Inspect(f.tree, func(node ast.Node) bool {
		literal, ok := node.(*ast.FuncLit)
		if !ok {
			return true
		}
		ast.Inspect(literal.Body, func(inner ast.Node) bool {
			if name, ok := inner.(*ast.Ident); ok {
				if variable, ok := f.info.Uses[name].(*types.Var); ok && variable.Pos() < literal.Pos() {
					f.captured[variable] = true
				}
			}
			return true
		})
		return true
	})
}

func unparen(expr ast.Expr) ast.Expr {
	for {
		parenthesized, ok := expr.(*ast.ParenExpr)
		if !ok {
			return expr
		}
		expr = parenthesized.X
	}
}

func isPointer(t types.Type) bool {
	_, ok := t.(*types.Pointer)
	return ok
}

func isMap(t types.Type) bool {
	_, ok := t.(*types.Map)
	return ok
}
