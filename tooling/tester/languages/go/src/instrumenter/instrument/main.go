// Instrument inserts calls of the hooks into the packages of a program, for `go build -overlay`.
//
// It reads a request as JSON from stdin, and writes the new text of each changed file as JSON to stdout. It only
// inserts text within lines, so line numbers, comments and directives stay as they are. It uses the standard
// library alone, and must be built by the toolchain whose export data it reads.
package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"path/filepath"
)

type request struct {
	// Where to write the generated tables. The file belongs to the package at tablesImportPath.
	TablesPath string
	// The file with the export data of each package, by import path.
	Exports  map[string]string
	Packages []ownPackage
}

type ownPackage struct {
	ImportPath string
	Files      []ownFile
}

type ownFile struct {
	AbsolutePath string
	// The path that reports show, and the one that the compiler records.
	Path         string
	CompiledPath string
}

func main() {
	if err := run(os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(input io.Reader, output io.Writer) error {
	var req request
	if err := json.NewDecoder(input).Decode(&req); err != nil {
		return fmt.Errorf("read the request: %w", err)
	}
	tables := &tables{
		ownPackages:  map[string]bool{},
		handedOver:   map[mutexClass]bool{},
		addressTaken: map[mutexClass]bool{},
	}
	for _, pkg := range req.Packages {
		tables.ownPackages[pkg.ImportPath] = true
	}
	overlay := map[string]string{}
	for _, pkg := range req.Packages {
		files, err := loadPackage(pkg, req.Exports, tables)
		if err != nil {
			return err
		}
		for _, file := range files {
			file.instrument()
			if len(file.insertions) > 0 {
				overlay[file.AbsolutePath] = file.render()
			}
		}
	}
	overlay[req.TablesPath] = tables.render()
	return json.NewEncoder(output).Encode(overlay)
}

// loadPackage parses and type-checks a package, and adds its files to the tables.
func loadPackage(pkg ownPackage, exports map[string]string, tables *tables) ([]*sourceFile, error) {
	fileSet := token.NewFileSet()
	info := &types.Info{
		Types:      map[ast.Expr]types.TypeAndValue{},
		Defs:       map[*ast.Ident]types.Object{},
		Uses:       map[*ast.Ident]types.Object{},
		Selections: map[*ast.SelectorExpr]*types.Selection{},
	}
	var files []*sourceFile
	var trees []*ast.File
	for _, own := range pkg.Files {
		text, err := os.ReadFile(own.AbsolutePath)
		if err != nil {
			return nil, err
		}
		tree, err := parser.ParseFile(fileSet, filepath.Base(own.AbsolutePath), text, parser.ParseComments)
		if err != nil {
			return nil, err
		}
		file := &sourceFile{ownFile: own, text: string(text), tree: tree, info: info, tables: tables}
		file.positions = fileSet.File(tree.Package)
		file.index = tables.addFile(file)
		files = append(files, file)
		trees = append(trees, tree)
	}

	openExportData := func(path string) (io.ReadCloser, error) {
		return os.Open(exports[path])
	}
	config := types.Config{
		Importer: importer.ForCompiler(fileSet, "gc", openExportData),
		Sizes:    types.SizesFor("gc", "wasm"),
	}
	checked, err := config.Check(pkg.ImportPath, fileSet, trees, info)
	if err != nil {
		return nil, err
	}
	for _, file := range files {
		file.pkg = checked
	}
	return files, nil
}
