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
	// The pointer or the map. Retaining it keeps the address from being reused.
	target     any
	start, end uintptr
	isWrite    bool
	isMap      bool
	file, line int
	expression string
	goroutine  *goroutine
}

var reportedRaces = map[[2]lineKey]bool{}

type lineKey struct{ file, line int }

func (s *Site) visit(listAccesses func(*Site), g *goroutine) {
	s.visitor = g
	// An address may involve a nil pointer or a bad index. Whether that panics is up to the statement itself.
	defer func() { _ = recover() }()
	listAccesses(s)
}

// NoAccesses is the list of a statement that accesses no shared memory.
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

func (s *Site) note(a access) {
	target := reflect.ValueOf(a.target)
	size := uintptr(1)
	if !a.isMap {
		size = target.Type().Elem().Size()
	}
	if target.IsNil() || size == 0 {
		return
	}
	a.file = s.file
	a.goroutine = s.visitor
	a.start = target.Pointer()
	a.end = a.start + size
	if preempted.isListing {
		preempted.accesses = append(preempted.accesses, a)
		return
	}
	for _, first := range preempted.accesses {
		if first.start < a.end && a.start < first.end && (first.isWrite || a.isWrite) {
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
	report(callReportFault, raceJSON{"data-race", first.isMap, first.toJSON(), second.toJSON()})
}

func (a access) toJSON() accessJSON {
	kind := "read"
	if a.isWrite {
		kind = "write"
	}
	source := quoteLine(a.file, a.line)
	return accessJSON{kind, a.expression, source, a.goroutine.handledMessage(), a.isWrite && a.goroutine.holdsReadLock()}
}

// The caller holds the guard.
func (g *goroutine) holdsReadLock() bool {
	for _, hold := range holds {
		if hold.goroutine == g && hold.isRead {
			return true
		}
	}
	return false
}
