// The hooks detect races and deadlocks at run time, and record which lines run. The instrumenter inserts
// calls to them into the user's packages. They talk to the host: the simulator's side of the WebAssembly
// boundary, in run/hooks-host.ts. Start with preemption.go and races.go.
//
// The build adds these files to the standard package runtime/race, which is empty on WebAssembly. Unlike a
// new package, a standard one can be imported from any module, workspace or single file.

package race

import (
	"encoding/json"
	"runtime"
	"strings"
	"sync"
	"syscall/js"
	"unsafe"
)

// The call numbers for js.CallHost. They must match run/hooks-host.ts.
const (
	callAttach           = 16 // The buffer is Host.
	callBeginPause       = 17 // Returns for how many milliseconds to preempt the goroutine.
	callEndPause         = 18
	callReportFault      = 19 // The buffer is JSON, as in core/trace/src/trace/concurrency.ts.
	callReportPreemption = 20 // Likewise.
	callFindCaller       = 21 // Returns the user's line on the stack, or 0. The buffer gets its file's path.
	callRecord           = 22 // The buffer is a record; see recording.go.
	callPlanExtraPause   = 23 // Returns 1 if the host allows a pause now, although it has planned none.
)

const noMessage = -1

// Host is memory that the host updates whenever it resumes the program. Reading it costs no call, and unlike
// time.Now, it does not advance the clock. hooks-host.ts depends on the layout.
var Host struct {
	// The virtual time in nanoseconds since the run began.
	now int64
	// The id of the message that has just been delivered, until a goroutine claims it.
	message int64
	// Numbers the rounds. A round is a resumption of the program for which the host has planned a preemption.
	round uint32
	// A goroutine is preempted when either countdown falls below 0. The first counts calls to At. The second
	// counts calls to Lock by goroutines that have locked a mutex before.
	siteCountdown int32
	lockCountdown int32
	// The number of sites, and the id of the callback that calls inspect. The hooks write these two.
	siteCount       uint32
	inspectCallback uint32
	// Whether instrumented code must call At. True while a preemption is planned or in progress.
	IsWatching bool
	// Whether instrumented code must call the hooks in recording.go. The host sets this once, during Attach.
	IsRecording bool
}

// guard protects the state of this package. There is only one thread, but the garbage collector can switch
// goroutines at any allocation or call.
var guard sync.Mutex

// Site is a place in the user's code that calls a hook. The instrumenter fills in the exported fields.
type Site struct {
	File int
	Line int
	// For a Lock or an Unlock: the mutex as the source names it.
	Mutex string
	// For a Lock: whether some function unlocks this mutex without having locked it.
	MayBeHandedOver bool

	visits visitCounter
	// The number of visits, over all rounds, at which this site was sampled. See sharing.go.
	totalVisits uint
	// The writes to a map that IsRareWrite has counted.
	mapWrites uint
	// The goroutine that is listing its accesses, or nil if they are only sampled.
	visitor *goroutine
	loop    loopState
}

// SourceFile is one of the user's files.
type SourceFile struct {
	// The path that reports show.
	Path string
	// The path that the compiler records.
	CompiledPath string
	Text         string
}

// sourceLine is the JSON of a line of the user's code.
type sourceLine struct {
	File string `json:"file"`
	Line int    `json:"line"`
	Text string `json:"text"`
}

const maxQuotedRunes = 120

// The tables that the instrumenter generates. Inserted calls refer to their entries by index.
var (
	files []SourceFile
	sites []Site
)

// Attach initializes the hooks. The generated tables package calls it before any user code runs.
func Attach(allFiles []SourceFile, allSites []Site) {
	files = allFiles
	sites = allSites
	callback := js.FuncOf(func(js.Value, []js.Value) any {
		inspect()
		return nil
	})
	Host.message = noMessage
	Host.siteCount = uint32(len(sites))
	Host.inspectCallback = uint32(callback.Int())
	js.CallHost(callAttach, (*[unsafe.Sizeof(Host)]byte)(unsafe.Pointer(&Host))[:])
	if Host.IsRecording {
		startRecording()
	}
}

// reportingGoroutine is the id of the goroutine that is encoding a report, or 0. The JSON encoder calls the
// hook in reflection.go, which must ignore that goroutine.
var reportingGoroutine uint64

// report sends a value to the host as JSON. The caller must hold the guard.
func report(call int, value any) {
	reportingGoroutine = runtime.GlomersCurrentGoroutine().ID
	// Ignore the error, because this package's own structs can always be encoded.
	encoded, _ := json.Marshal(value)
	reportingGoroutine = 0
	js.CallHost(call, encoded)
}

func (s *Site) source() sourceLine {
	return quoteLine(s.File, s.Line)
}

// findFile returns the index of the user's file that the compiler has recorded under a path.
func findFile(compiledPath string) (index int, isOwn bool) {
	for index, file := range files {
		if file.CompiledPath == strings.TrimPrefix(compiledPath, "./") {
			return index, true
		}
	}
	return 0, false
}

func quoteLine(file, line int) sourceLine {
	quote := sourceLine{File: files[file].Path, Line: line}
	// A //line directive can make the compiler record a line that the file does not have.
	if lines := strings.SplitN(files[file].Text, "\n", line+1); line >= 1 && line <= len(lines) {
		quote.Text = strings.TrimSpace(lines[line-1])
	}
	if runes := []rune(quote.Text); len(runes) > maxQuotedRunes {
		quote.Text = string(runes[:maxQuotedRunes]) + "…"
	}
	return quote
}

// goroutine holds our state for a goroutine that has called a hook.
type goroutine struct {
	runtime.GlomersGoroutine
	// The message that the goroutine was started to handle, or noMessage.
	message int64
	// When the goroutine last called a hook. We use this as the start of its current wait.
	lastActiveAt int64
	// The mutex that it is waiting for, if any.
	awaited   *lockRequest
	hasLocked bool
	polling   pollingState
}

func (g *goroutine) handledMessage() *int64 {
	if g.message == noMessage {
		return nil
	}
	return &g.message
}

var (
	// Maps each runtime descriptor to its latest goroutine. The runtime reuses descriptors, so this map grows
	// only with the number of concurrent goroutines.
	goroutines = map[unsafe.Pointer]*goroutine{}
	// Caches the result of current, to save a lookup while one goroutine keeps running.
	lastGoroutine = &goroutine{}
	// The number of calls of Step, by all goroutines.
	stepCount uint64
)

// Step runs before each statement that can block, and marks the goroutine as active. It returns false, so
// that the instrumenter can also insert it into a condition, as `Step() || condition`.
func Step() bool {
	stepCount++
	current()
	return false
}

// current returns the calling goroutine, and notes that it is active. The caller must not hold the guard.
func current() *goroutine {
	identity := runtime.GlomersCurrentGoroutine()
	g := lastGoroutine
	if g.ID != identity.ID {
		g = findOrRegister(identity)
		lastGoroutine = g
	}
	g.lastActiveAt = Host.now
	return g
}

// findOrRegister returns the state of a goroutine, and creates it on first use.
//
// After each message, the program runs until it is idle. So we take the first new goroutine to be that
// message's handler. Any goroutines that the handler starts do not count as handlers, because they may wait
// forever by design.
func findOrRegister(identity runtime.GlomersGoroutine) *goroutine {
	guard.Lock()
	defer guard.Unlock()
	g := goroutines[identity.Descriptor]
	if g == nil || g.ID != identity.ID {
		g = &goroutine{GlomersGoroutine: identity, message: Host.message}
		Host.message = noMessage
		goroutines[identity.Descriptor] = g
	}
	return g
}
