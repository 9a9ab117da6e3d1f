// Detects data races as DataCollider does (Erickson, Musuvathi, Burckhardt and Olynyk,
// "Effective Data-Race Detection for the Kernel", OSDI 2010).
//
// A goroutine is put to sleep next to a memory access, with no synchronization between the two. If another
// goroutine accesses the same memory meanwhile, and one of them writes, nothing can have ordered the accesses.
// So the check needs no model of locks, channels, atomics or dependencies, and has no false positives.

package race

import "reflect"

// access is a read or a write of a range of memory, or of the contents of a map.
type access struct {
	// The pointer, the map or the slice. Retaining it keeps the address from being reused.
	target     any
	start, end uintptr
	isWrite    bool
	isMap      bool
	file, line int
	expression string
	// The standard package, such as "fmt", that performs this read on behalf of the user's line. If set, the
	// expression is empty.
	reader    string
	goroutine *goroutine
}

func (a *access) conflictsWith(other *access) bool {
	return a.start < other.end && other.start < a.end && (a.isWrite || other.isWrite)
}

func (a *access) conflictsWithAny(others []access) bool {
	for i := range others {
		if a.conflictsWith(&others[i]) {
			return true
		}
	}
	return false
}

var reportedRaces = map[[2]lineKey]bool{}

type lineKey struct{ file, line int }

// visit runs listAccesses on behalf of g, which is nil if the site is only being sampled.
func (s *Site) visit(listAccesses func(*Site), g *goroutine) {
	s.visitor = g
	// Computing an address may panic on a nil pointer or a bad index. Suppress that, so that only the user's
	// own statement can panic.
	defer func() { _ = recover() }()
	listAccesses(s)
}

// NoAccesses is the listAccesses function of a statement that accesses no shared memory.
func NoAccesses(*Site) {}

// Read notes that the statement reads what the pointer points to.
func (s *Site) Read(line int, expression string, pointer any) {
	s.note(access{target: pointer, line: line, expression: expression})
}

// Write notes that the statement writes what the pointer points to.
func (s *Site) Write(line int, expression string, pointer any) {
	s.note(access{target: pointer, line: line, expression: expression, isWrite: true})
}

// ReadMap notes that the statement reads the contents of the map.
func (s *Site) ReadMap(line int, expression string, contents any) {
	s.note(access{target: contents, line: line, expression: expression, isMap: true})
}

// WriteMap notes that the statement changes the contents of the map, which conflicts whatever the key.
func (s *Site) WriteMap(line int, expression string, contents any) {
	s.note(access{target: contents, line: line, expression: expression, isMap: true, isWrite: true})
}

// Append notes that the statement appends count elements to the slice. If they fit in the capacity, they are
// written in place, where another slice of the same array may see them.
func (s *Site) Append(line int, expression string, slice any, count int) {
	length := Len(slice)
	s.noteElements(access{target: slice, isWrite: true, line: line, expression: expression}, length, length+count)
}

// noteElements records an access to slice[from:to], unless that range is empty or exceeds the slice's capacity.
func (s *Site) noteElements(a access, from, to int) {
	slice := reflect.ValueOf(a.target)
	elementSize := slice.Type().Elem().Size()
	if from < 0 || from >= to || to > slice.Cap() || elementSize == 0 {
		return
	}
	a.start = slice.Pointer() + uintptr(from)*elementSize
	a.end = slice.Pointer() + uintptr(to)*elementSize
	s.record(a)
}

// Len returns the length of the slice or the string in `append(slice, operand...)`, which may also be nil.
func Len(operand any) int {
	if operand == nil {
		return 0
	}
	return reflect.ValueOf(operand).Len()
}

// note records an access to the target of a pointer, or to a map.
func (s *Site) note(a access) {
	target := reflect.ValueOf(a.target)
	size := uintptr(1)
	if !a.isMap {
		size = target.Type().Elem().Size()
	}
	if target.IsNil() || size == 0 {
		return
	}
	a.start = target.Pointer()
	a.end = a.start + size
	s.record(a)
}

// record stores the access if it belongs to the goroutine that is being preempted. During a pause, it checks
// the access against the stored ones.
func (s *Site) record(a access) {
	a.file = s.File
	a.goroutine = s.visitor
	if a.isWrite {
		rememberWrite(a)
	}
	if preempted == nil {
		return
	}
	if preempted.isListing {
		preempted.accesses = append(preempted.accesses, a)
		return
	}
	for _, first := range preempted.accesses {
		if first.conflictsWith(&a) {
			reportRace(first, a)
		}
	}
}

type accessJSON struct {
	Kind       string     `json:"kind"`
	Expression string     `json:"expression"`
	Source     sourceLine `json:"source"`
	Message    *int64     `json:"message"`
	// Only for a write.
	HoldsReadLock bool `json:"holdsReadLock,omitempty"`
	// Only for a read.
	Reader string `json:"reader,omitempty"`
}

type raceJSON struct {
	Fault  string     `json:"fault"`
	IsMap  bool       `json:"isMap"`
	First  accessJSON `json:"first"`
	Second accessJSON `json:"second"`
}

func reportRace(first, second access) {
	a := lineKey{first.file, first.line}
	b := lineKey{second.file, second.line}
	if reportedRaces[[2]lineKey{a, b}] || reportedRaces[[2]lineKey{b, a}] {
		return
	}
	reportedRaces[[2]lineKey{a, b}] = true
	// A library's read has no expression in the user's source, so name it after the conflicting write.
	if first.reader != "" {
		first.expression = second.expression
	}
	if second.reader != "" {
		second.expression = first.expression
	}
	report(callReportFault, raceJSON{"data-race", first.isMap, first.toJSON(), second.toJSON()})
}

func (a access) toJSON() accessJSON {
	kind := "read"
	if a.isWrite {
		kind = "write"
	}
	return accessJSON{
		Kind:          kind,
		Expression:    a.expression,
		Source:        quoteLine(a.file, a.line),
		Message:       a.goroutine.handledMessage(),
		HoldsReadLock: a.isWrite && a.goroutine.holdsReadLock(),
		Reader:        a.reader,
	}
}

// holdsReadLock reports whether g holds any RWMutex for reading. The caller must hold the guard.
func (g *goroutine) holdsReadLock() bool {
	for _, hold := range holds {
		if hold.goroutine == g && hold.isRead {
			return true
		}
	}
	return false
}
