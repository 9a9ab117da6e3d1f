// At the end of a run, reports the goroutines that have been blocked for a long time, and where. Such a wait
// does not prove a deadlock, so the diagnostics package decides whether it matters.

package race

import (
	"runtime"
	"strings"
	"time"
)

// minWait is the client's timeout. A handler that ran more recently is not considered blocked.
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
		// Check again, because the holder may have exited after the last waiter's own check.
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
	// Do not report a mutex that changed hands recently. Its queue may be long, but it is moving.
	if hold == nil || Host.now-hold.since < minWait {
		return nil
	}
	fault.Holder = &holderJSON{hold.toJSON(), hold.goroutine.HasEnded(), describeWait(hold.goroutine)}
	return fault
}

// mayBeIdle reports whether a goroutine that handles no message may just be waiting for work.
func mayBeIdle(g *goroutine, wait *waitJSON) bool {
	if wait.On == "call" {
		// The main goroutine normally waits for input inside a library call.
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
