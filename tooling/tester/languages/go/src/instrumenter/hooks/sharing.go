// Guesses which maps and slices are shared, so that a goroutine is preempted right where it encodes one of them.
//
// Most containers in a message are built for it, and a pause at a random read seldom hits the one that is not. So
// the hooks sample what each line writes. A wrong guess only costs a pause, and is never reported.

package race

import "runtime"

// A correct program may send shared data too, such as a slice that only grows. So beyond a few pauses, the writes
// of one line get only a fraction of all, and the rest is left to other places.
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

// The caller holds the guard.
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

// claimSuspicion reports whether the caller holds no mutex, and is about to read what another goroutine has
// written. If so, it counts the pause that is to follow.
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
