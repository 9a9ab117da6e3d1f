// Records the memory accesses of standard library functions that operate on maps and slices, for the race
// detector in races.go. instrument/collections.go maps each library function to one of these hooks.

package race

import "reflect"

// ChangeMap is like WriteMap, for a map that a library function modifies.
func (s *Site) ChangeMap(line int, expression string, contents any) {
	s.note(access{target: contents, line: line, expression: expression, isMap: true, isWrite: true})
}

// ReadElements notes that the statement reads all elements of the slice.
func (s *Site) ReadElements(line int, expression string, slice any) {
	s.noteElements(access{target: slice, line: line, expression: expression}, 0, Len(slice))
}

// ReadFirstElement notes a search of the slice. A search may stop early, so only the first element is certain
// to be read.
func (s *Site) ReadFirstElement(line int, expression string, slice any) {
	if Len(slice) > 0 {
		s.noteElements(access{target: slice, line: line, expression: expression}, 0, 1)
	}
}

// Reverse notes that the statement reverses the slice. The middle element of an odd length is not written.
func (s *Site) Reverse(line int, expression string, slice any) {
	length := Len(slice)
	s.writeElements(line, expression, slice, 0, length/2)
	s.writeElements(line, expression, slice, length-length/2, length)
}

// Delete notes that the statement removes slice[from:to], and moves the later elements down.
func (s *Site) Delete(line int, expression string, slice any, from, to int) {
	if from < to {
		s.writeElements(line, expression, slice, from, Len(slice)-(to-from))
	}
}

// Insert notes that the statement inserts count elements. If they fit in the capacity, the later elements
// move up in place.
func (s *Site) Insert(line int, expression string, slice any, index, count int) {
	if count > 0 {
		s.writeElements(line, expression, slice, index, Len(slice)+count)
	}
}

// Sort notes that the statement sorts the slice by value.
func (s *Site) Sort(line int, expression string, slice any) {
	elements := reflect.ValueOf(slice)
	s.SortFunc(line, expression, slice, func(i, j int) bool {
		return isLessByValue(elements.Index(i), elements.Index(j))
	})
}

// SortFunc notes that the statement sorts the slice in the given order. Sorting a sorted slice only reads it, so
// handlers may all sort the same list of node ids.
func (s *Site) SortFunc(line int, expression string, slice any, isLess func(i, j int) bool) {
	length := Len(slice)
	if length < 2 {
		return
	}
	if index, ok := findFirstMisplaced(length, isLess); ok {
		s.writeElements(line, expression, slice, index, index+1)
	}
	s.ReadElements(line, expression, slice)
}

// OrderBy adapts a comparison function for SortFunc. We must not call it through reflection, because that draws
// random numbers from the runtime, and so would change the order of the node's maps.
func OrderBy[Slice ~[]Element, Element any](slice Slice, compare func(a, b Element) int) func(i, j int) bool {
	return func(i, j int) bool { return compare(slice[i], slice[j]) < 0 }
}

// findFirstMisplaced finds the first element that exceeds a later one. Any sort must overwrite it.
func findFirstMisplaced(length int, isLess func(i, j int) bool) (misplaced int, ok bool) {
	least := length - 1
	for index := length - 2; index >= 0; index-- {
		if isLess(least, index) {
			misplaced, ok = index, true
		} else {
			least = index
		}
	}
	return misplaced, ok
}

func isLessByValue(a, b reflect.Value) bool {
	switch {
	case a.CanInt():
		return a.Int() < b.Int()
	case a.CanUint():
		return a.Uint() < b.Uint()
	case a.CanFloat():
		return a.Float() < b.Float()
	}
	return a.String() < b.String()
}

func (s *Site) writeElements(line int, expression string, slice any, from, to int) {
	s.noteElements(access{target: slice, line: line, expression: expression, isWrite: true}, from, to)
}

// WatchIterator returns an iterator that checks its map against the preempted goroutine when it is consumed,
// which may be long after it was made. It never pauses its own goroutine.
func WatchIterator[Iterator ~func(Yield), Yield any](expression string, contents any, iterator Iterator) Iterator {
	return func(yield Yield) {
		if preempted != nil {
			checkIteratedMap(expression, contents)
		}
		iterator(yield)
	}
}

func checkIteratedMap(expression string, contents any) {
	start := reflect.ValueOf(contents).Pointer()
	reads := []access{{target: contents, start: start, end: start + 1, isMap: true, expression: expression}}
	if p := preempted; p != nil && p.conflictsWithAny(reads) {
		interleaveAtCaller(overtake, "", reads)
	}
}
