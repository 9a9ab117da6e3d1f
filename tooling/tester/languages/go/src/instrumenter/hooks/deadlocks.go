// Detects deadlocks in the wait-for graph (Holt, "Some Deadlock Properties of Computer Systems", 1972). A
// deadlock is a cycle in the graph, or a wait for a mutex whose holder has exited.
//
// Go lets any goroutine unlock a mutex, so neither case is a proof by itself. We therefore consider only
// mutexes for which the instrumenter has shown that every Unlock follows a Lock in the same function. Only
// the holder can release such a mutex. See Site.MayBeHandedOver.

package race

import (
	"sort"
	"strings"
)

// edge is an edge of the wait-for graph: the waiter cannot get its mutex until the blocker releases it.
type edge struct {
	waiter  *lockRequest
	blocker *lockRequest
}

// reportedDeadlocks contains the sites of the blockers in earlier reports, so that we report each deadlock
// once.
var reportedDeadlocks = map[*Site]bool{}

// checkForDeadlock sends a report to the host if the request waits for a leaked mutex, or closes a cycle. The
// caller must hold the guard.
func checkForDeadlock(request *lockRequest) {
	for _, blocker := range findBlockers(request) {
		if !blocker.site.MayBeHandedOver && blocker.goroutine.HasEnded() {
			reportDeadlock("leak", []edge{{request, blocker}})
			return
		}
	}
	if cycle := findPath(request, request.goroutine, map[*goroutine]bool{}); cycle != nil {
		reportDeadlock("cycle", cycle)
	}
}

// findPath searches depth first for a chain of waits that leads from the request to the target goroutine.
func findPath(request *lockRequest, target *goroutine, visited map[*goroutine]bool) []edge {
	for _, blocker := range findBlockers(request) {
		holder := blocker.goroutine
		if blocker.site.MayBeHandedOver || visited[holder] {
			continue
		}
		if holder == target {
			return []edge{{request, blocker}}
		}
		visited[holder] = true
		if !holder.isBlockedOnMutex() {
			continue
		}
		if rest := findPath(holder.awaited, target, visited); rest != nil {
			return append([]edge{{request, blocker}}, rest...)
		}
	}
	return nil
}

// findBlockers returns the holds that conflict with a request. If no hold conflicts with a reader, the reader
// may be queued behind a waiting writer, which is then its blocker. That is how a recursive read lock
// deadlocks.
func findBlockers(request *lockRequest) []*lockRequest {
	var blockers []*lockRequest
	for i := range holds {
		if holds[i].conflictsWith(request) {
			blockers = append(blockers, &holds[i])
		}
	}
	if len(blockers) > 0 || !request.isRead {
		return blockers
	}
	for _, g := range listGoroutines() {
		if g.isBlockedOnMutex() && g.awaited.conflictsWith(request) {
			return []*lockRequest{g.awaited}
		}
	}
	return nil
}

// isBlockedOnMutex reports whether the goroutine is parked in Lock or RLock. It is false for a goroutine that
// has been granted its mutex, but has not run since.
func (g *goroutine) isBlockedOnMutex() bool {
	if g.awaited == nil {
		return false
	}
	// Go 1.19 says "semacquire", and later versions name the method.
	reason := g.WaitReason()
	return reason == "semacquire" || strings.HasSuffix(reason, "Lock")
}

// listGoroutines returns the goroutines that have not ended, oldest first.
func listGoroutines() []*goroutine {
	var list []*goroutine
	for _, g := range goroutines {
		if !g.HasEnded() {
			list = append(list, g)
		}
	}
	sort.Slice(list, func(i, j int) bool { return list[i].ID < list[j].ID })
	return list
}

type lockCallJSON struct {
	Goroutine uint64     `json:"goroutine"`
	Message   *int64     `json:"message"`
	Mutex     string     `json:"mutex"`
	IsRead    bool       `json:"isRead"`
	Age       int64      `json:"age"`
	Source    sourceLine `json:"source"`
}

type lockWaitJSON struct {
	Waiter   lockCallJSON `json:"waiter"`
	Blocker  lockCallJSON `json:"blocker"`
	IsQueued bool         `json:"isQueued"`
}

type deadlockJSON struct {
	Fault string         `json:"fault"`
	Cause string         `json:"cause"`
	Waits []lockWaitJSON `json:"waits"`
}

func reportDeadlock(cause string, edges []edge) {
	isNew := false
	for _, e := range edges {
		isNew = isNew || !reportedDeadlocks[e.blocker.site]
		reportedDeadlocks[e.blocker.site] = true
	}
	if !isNew {
		return
	}
	fault := deadlockJSON{Fault: "deadlock", Cause: cause}
	for _, e := range edges {
		isQueued := e.blocker == e.blocker.goroutine.awaited
		fault.Waits = append(fault.Waits, lockWaitJSON{e.waiter.toJSON(), e.blocker.toJSON(), isQueued})
	}
	report(callReportFault, fault)
}

func (r *lockRequest) toJSON() lockCallJSON {
	g := r.goroutine
	return lockCallJSON{g.ID, g.handledMessage(), r.site.Mutex, r.isRead, Host.now - r.since, r.site.source()}
}
