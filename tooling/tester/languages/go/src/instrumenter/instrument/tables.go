// Generates the tables of source files and sites that are compiled into the program for the hooks.

package main

import (
	"fmt"
	"go/token"
	"strings"
)

// tables collects the files and sites of the whole program, which the hooks refer to by index.
type tables struct {
	files []*sourceFile
	sites []site
	// The import paths of the user's packages.
	ownPackages map[string]bool
	// The mutexes that some function unlocks without having locked them.
	handedOver map[mutexClass]bool
	// The names of all variables and fields that are an operand of &.
	addressTaken map[mutexClass]bool
}

type site struct {
	file int
	line int
	// For a call of a mutex's method: the mutex as the source names it, and its class.
	mutex string
	class mutexClass
}

func (t *tables) addFile(file *sourceFile) int {
	t.files = append(t.files, file)
	return len(t.files) - 1
}

func (f *sourceFile) addSite(pos token.Pos) int {
	f.tables.sites = append(f.tables.sites, site{file: f.index, line: f.line(pos)})
	return len(f.tables.sites) - 1
}

func (t *tables) mayBeHandedOver(class mutexClass) bool {
	for other := range t.handedOver {
		if class == other || t.mayBeAliased(class) && t.mayBeAliased(other) {
			return true
		}
	}
	return false
}

// mayBeAliased reports whether a mutex can be reached through a pointer or an interface. A struct that embeds
// one is a sync.Locker itself.
func (t *tables) mayBeAliased(class mutexClass) bool {
	return class == anyMutex || class == "Mutex" || class == "RWMutex" || t.addressTaken[class]
}

func (t *tables) render() string {
	var text strings.Builder
	fmt.Fprintf(&text, "package asan\n\nimport %q\n\n", hooksImportPath)
	text.WriteString("func init() { race.Attach(files, sites) }\n\n")
	text.WriteString("var files = []race.SourceFile{\n")
	for _, file := range t.files {
		fmt.Fprintf(&text, "\t{Path: %q, CompiledPath: %q, Text: %q},\n", file.Path, file.CompiledPath, file.text)
	}
	text.WriteString("}\n\nvar sites = []race.Site{\n")
	for _, s := range t.sites {
		fmt.Fprintf(&text, "\t{File: %d, Line: %d", s.file, s.line)
		if s.mutex != "" {
			fmt.Fprintf(&text, ", Mutex: %q, MayBeHandedOver: %t", s.mutex, t.mayBeHandedOver(s.class))
		}
		text.WriteString("},\n")
	}
	text.WriteString("}\n")
	return text.String()
}
