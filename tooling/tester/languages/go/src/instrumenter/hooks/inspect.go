// At the end of a run, lists the goroutines that have been waiting for a long time. This proves no deadlock: it
// only says where they wait. The diagnostics decide whether that matters.

package race

import (
	"runtime"
	"strings"
	"time"
)

// A client gives up after this long. A handler that has run since is still in progress.
const minWait = int64(5 * time.Second)

const maxStackDepth = 64

const mainGoroutineID = 1

type waitJSON struct {
	// One of the kinds of GoroutineWait in the trace package.
	On string `json:"on"`
	// The function of a dependency in which the goroutine waits, if On is "call".
	Callee string     `json:"callee"`
	Age    int64      `json:"age"`
	Source sourceLine `json:"source"`
}

type holderJSON struct {
	Lock     lockCallJSON `json:"lock"`
	HasEnded bool         `json:"hasEnded"`
	Wait     *waitJSON    `json:"wait"`
}

type handlerJSON struct {
	Message *int64 `json:"message"`
	Age     int64  `json:"age"`
}

type blockedHandlerJSON struct {
	Fault    string        `json:"fault"`
	Handlers []handlerJSON `json:"handlers"`
	Wait     waitJSON      `json:"wait"`
	Holder   *holderJSON   `json:"holder"`
}

func inspect() {
	guard.Lock()
	defer guard.Unlock()
	var faults []*blockedHandlerJSON
	faultAt := map[sourceLine]*blockedHandlerJSON{}
	for _, g := range listGoroutines() {
		// The holder of a mutex may have ended after the last goroutine began to wait for it.
		if g.isBlockedOnMutex() {
			checkForDeadlock(g.awaited)
		}
		fault := describeBlockedHandler(g)
		if fault == nil {
			continue
		}
		if earlier := faultAt[fault.Wait.Source]; earlier != nil {
			earlier.Handlers = append(earlier.Handlers, fault.Handlers...)
			continue
		}
		faultAt[fault.Wait.Source] = fault
		faults = append(faults, fault)
	}
	for _, fault := range faults {
		report(callReportFault, fault)
	}
}

func describeBlockedHandler(g *goroutine) *blockedHandlerJSON {
	wait := describeWait(g)
	if wait == nil || wait.Age < minWait {
		return nil
	}
	if g.message == noMessage && mayBeIdle(g, wait) {
		return nil
	}
	fault := &blockedHandlerJSON{Fault: "blocked-handler", Handlers: []handlerJSON{{g.handledMessage(), wait.Age}}, Wait: *wait}
	if !g.isBlockedOnMutex() {
		return fault
	}
	hold := findOldestHold(g.awaited)
	// If the mutex changes hands, the queue for it is long, but it moves.
	if hold == nil || Host.now-hold.since < minWait {
		return nil
	}
	fault.Holder = &holderJSON{hold.toJSON(), hold.goroutine.HasEnded(), describeWait(hold.goroutine)}
	return fault
}

// mayBeIdle reports whether a goroutine that is no handler may only be waiting for work.
func mayBeIdle(g *goroutine, wait *waitJSON) bool {
	if wait.On == "call" {
		// The main goroutine waits for input, in a call of the library.
		return g.ID == mainGoroutineID
	}
	return wait.On != "send" && wait.On != "mutex"
}

func findOldestHold(request *lockRequest) *lockRequest {
	for i := range holds {
		if holds[i].mutex == request.mutex {
			return &holds[i]
		}
	}
	return nil
}

// describeWait returns nil unless the goroutine waits in the user's code, or in a call from there.
func describeWait(g *goroutine) *waitJSON {
	if g.polling.isAsleep {
		return &waitJSON{On: "loop", Age: Host.now - g.polling.since, Source: g.polling.site.source()}
	}
	if g.isBlockedOnMutex() {
		return &waitJSON{On: "mutex", Age: Host.now - g.awaited.since, Source: g.awaited.site.source()}
	}
	pcs := make([]uintptr, maxStackDepth)
	frames := runtime.CallersFrames(pcs[:g.Callers(pcs)])
	callee := ""
	for hasMore := true; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		if file, isOwn := findFile(frame.File); isOwn {
			on, name := classifyWait(callee)
			return &waitJSON{on, name, Host.now - g.lastActiveAt, quoteLine(file, frame.Line)}
		}
		if !strings.HasPrefix(frame.Function, "runtime/race.") {
			callee = frame.Function
		}
	}
	return nil
}

// classifyWait names a wait by the function that the user's code has called.
func classifyWait(callee string) (on, name string) {
	switch {
	case strings.HasPrefix(callee, "runtime.chansend"):
		return "send", ""
	case strings.HasPrefix(callee, "runtime.chanrecv"):
		return "receive", ""
	case callee == "runtime.selectgo" || callee == "runtime.block":
		return "select", ""
	case callee == "sync.(*WaitGroup).Wait":
		return "wait-group", ""
	case callee == "sync.(*Cond).Wait":
		return "cond", ""
	case callee == "time.Sleep":
		return "sleep", ""
	}
	// Shortens "example.com/library.(*Node).SyncRPC" to "SyncRPC".
	return "call", callee[strings.LastIndex(callee, ".")+1:]
}
