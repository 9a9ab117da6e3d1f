// Wraps the receivers of Lock, Unlock and related methods, so that hooks/locks.go can track them.
//
// It also finds the mutexes that may be "handed over": locked by one goroutine, and unlocked by another. We
// assume that of any mutex which a function unlocks without having locked it. The deadlock detector ignores
// those.

package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// lockWrappers maps each method that the hooks track to the function that wraps its receiver.
var lockWrappers = map[string]string{
	"(*sync.Mutex).Lock":       "Mutex",
	"(*sync.Mutex).TryLock":    "Mutex",
	"(*sync.Mutex).Unlock":     "Mutex",
	"(*sync.RWMutex).Lock":     "RWMutex",
	"(*sync.RWMutex).TryLock":  "RWMutex",
	"(*sync.RWMutex).Unlock":   "RWMutex",
	"(*sync.RWMutex).RLock":    "RWMutex",
	"(*sync.RWMutex).TryRLock": "RWMutex",
	"(*sync.RWMutex).RUnlock":  "RWMutex",
	"(sync.Locker).Lock":       "Locker",
	"(sync.Locker).Unlock":     "Locker",
	"(*sync.Cond).Wait":        "Cond",
}

// mutexClass groups mutexes by the name of their variable or field. The handover analysis treats a class as
// one mutex.
type mutexClass string

// anyMutex is the class of a mutex behind a pointer or an interface. Such a mutex may alias another.
const anyMutex mutexClass = ""

func classify(expr ast.Expr) mutexClass {
	switch expr := unparen(expr).(type) {
	case *ast.Ident:
		return mutexClass(expr.Name)
	case *ast.SelectorExpr:
		return mutexClass(expr.Sel.Name)
	}
	return anyMutex
}

func (f *sourceFile) instrumentLocks() {
	f.instrumentLocksIn(f.tree, map[string]bool{})
}

// instrumentLocksIn handles one function. `locked` collects the receivers that it has locked so far.
func (f *sourceFile) instrumentLocksIn(root ast.Node, locked map[string]bool) {
	// called is true for functions that this goroutine calls itself, and false for those that it passes on or
	// starts with `go`.
	called := map[ast.Expr]bool{}
	started := map[*ast.CallExpr]bool{}
	ast.Inspect(root, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.UnaryExpr:
			if node.Op == token.AND {
				f.tables.addressTaken[classify(node.X)] = true
			}
		case *ast.GoStmt:
			started[node.Call] = true
		case *ast.CallExpr:
			called[unparen(node.Fun)] = !started[node]
		case *ast.FuncDecl:
			if node.Body != nil {
				f.instrumentLocksIn(node.Body, map[string]bool{})
			}
			return false
		case *ast.FuncLit:
			if called[node] {
				f.instrumentLocksIn(node.Body, locked)
			} else {
				f.instrumentLocksIn(node.Body, map[string]bool{})
			}
			return false
		case *ast.SelectorExpr:
			f.instrumentLockMethod(node, called[node], locked)
		}
		return true
	})
}

func (f *sourceFile) instrumentLockMethod(selector *ast.SelectorExpr, isCalled bool, locked map[string]bool) {
	selection := f.info.Selections[selector]
	if selection == nil || selection.Kind() == types.FieldVal {
		return
	}
	method := selection.Obj().(*types.Func)
	isUnlock := strings.HasSuffix(method.Name(), "Unlock")
	wrapper := lockWrappers[method.FullName()]
	receiver, isAccessible := f.resolveReceiver(selector, selection)
	if wrapper == "" || !isAccessible || selection.Kind() == types.MethodExpr {
		// We cannot wrap this call. If it may unlock a mutex, assume a handover of any mutex that can be
		// aliased.
		if isUnlock && (wrapper != "" || types.IsInterface(selection.Recv())) {
			f.tables.handedOver[anyMutex] = true
		}
		return
	}

	name := types.ExprString(selector.X)
	if isUnlock && !(isCalled && locked[name]) {
		f.tables.handedOver[receiver.class] = true
	} else if !isUnlock && isCalled && wrapper != "Cond" {
		locked[name] = true
	}

	index := f.addSite(selector.Sel.Pos())
	f.tables.sites[index].mutex = name
	f.tables.sites[index].class = receiver.class
	f.insertBefore(selector.X.Pos(), fmt.Sprintf("%s.%s(%d, %s", hooksName, wrapper, index, receiver.prefix))
	f.insertAfter(selector.X.End(), receiver.suffix+")")
}

// lockReceiver holds the text to insert around a method's receiver, to turn it into a pointer to the mutex
// itself.
type lockReceiver struct {
	prefix string
	suffix string
	class  mutexClass
}

// resolveReceiver spells out the embedded fields, and the & that Go adds implicitly.
func (f *sourceFile) resolveReceiver(
	selector *ast.SelectorExpr,
	selection *types.Selection,
) (receiver lockReceiver, isAccessible bool) {
	receiver.class = classify(selector.X)
	t := selection.Recv().Underlying()
	path := selection.Index()
	for _, index := range path[:len(path)-1] {
		if pointer, ok := t.(*types.Pointer); ok {
			t = pointer.Elem().Underlying()
		}
		structure, ok := t.(*types.Struct)
		if !ok {
			return receiver, false
		}
		field := structure.Field(index)
		// Give up if we cannot name the field here: it may be unexported in another package, or shadowed by
		// an outer field.
		if found, _, _ := types.LookupFieldOrMethod(t, true, f.pkg, field.Name()); found != field {
			return receiver, false
		}
		receiver.suffix += "." + field.Name()
		receiver.class = mutexClass(field.Name())
		t = field.Type().Underlying()
	}
	if isPointer(t) || types.IsInterface(t) {
		receiver.class = anyMutex
	} else {
		receiver.prefix = "&"
	}
	return receiver, true
}
