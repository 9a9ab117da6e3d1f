// Guesses which maps and slices are shared, so that we can preempt a goroutine just as it encodes one of
// them.
//
// Most containers in a message are built for that message alone, so pausing at a random read would seldom hit
// a shared one. Instead we sample the writes of each line, and pause at a read of memory that another
// goroutine wrote. A wrong guess only wastes a pause, and is never reported.

package race

import "runtime"

// A correct program may also send shared data, such as an append-only slice. To keep one line from attracting
// all pauses, each gets freePausesPerLine, plus one for every pausesPerExtraPause in the whole run.
const (
	freePausesPerLine   = 4
	pausesPerExtraPause = 4
)

// sampledWrite is the latest write that the hooks have seen at one line.
type sampledWrite struct {
	access
	goroutineID uint64
	// How many pauses the writes of this line have caused.
	pauses int
}

var sampledWrites []*sampledWrite

// sample lists a site's accesses at its 1st, 2nd, 4th, 8th… visit, which keeps the cost negligible.
func (s *Site) sample(listAccesses func(*Site)) {
	s.totalVisits++
	if isPowerOfTwo := s.totalVisits&(s.totalVisits-1) == 0; !isPowerOfTwo {
		return
	}
	guard.Lock()
	defer guard.Unlock()
	if preempted == nil {
		s.visit(listAccesses, nil)
	}
}

// rememberWrite stores the write as its line's latest sample. The caller must hold the guard.
func rememberWrite(write access) {
	goroutineID := runtime.GlomersCurrentGoroutine().ID
	for _, sample := range sampledWrites {
		if sample.file == write.file && sample.line == write.line && sample.expression == write.expression {
			sample.access = write
			sample.goroutineID = goroutineID
			return
		}
	}
	sampledWrites = append(sampledWrites, &sampledWrite{access: write, goroutineID: goroutineID})
}

// claimSuspicion reports whether the caller should be paused: it holds no mutex, and is about to read memory
// that another goroutine wrote. If so, the pause is charged to the writing line.
func claimSuspicion(reads []access) bool {
	goroutineID := runtime.GlomersCurrentGoroutine().ID
	for _, hold := range holds {
		if hold.goroutine.ID == goroutineID {
			return false
		}
	}
	maxPauses := freePausesPerLine + pauseCount/pausesPerExtraPause
	for _, sample := range sampledWrites {
		isCandidate := sample.goroutineID != goroutineID && sample.pauses < maxPauses
		if isCandidate && sample.conflictsWithAny(reads) {
			sample.pauses++
			return true
		}
	}
	return false
}
