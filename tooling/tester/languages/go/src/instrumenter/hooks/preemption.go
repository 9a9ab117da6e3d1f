// Simulates preemption, by putting a goroutine to sleep at a site that the host has chosen.
//
// Before it sleeps, the goroutine lists the memory accesses of its current statement. Other goroutines that
// run during the pause "overtake" it, and races.go compares their accesses with that list.

package race

import (
	"runtime"
	"syscall/js"
	"time"
)

type preemption struct {
	goroutine *goroutine
	site      *Site
	// True while the goroutine lists its own accesses, before it sleeps.
	isListing bool
	accesses  []access
	// The messages whose handlers have run meanwhile.
	overtakenBy []int64
}

const maxOvertakingMessages = 16

// Only the first visits of a site in each round count towards the countdown. Otherwise a long loop would
// attract nearly all preemptions. We allow two, because the second iteration of a loop can race with a
// goroutine that the first one started.
const maxVisitsPerRound = 2

var (
	// At most one goroutine is preempted at a time.
	preempted *preemption
	// The number of preemptions so far.
	pauseCount int
)

// At is a preemption point. listAccesses reports the memory that the adjacent statement accesses. Like Step,
// At returns false.
func At(index int, listAccesses func(*Site)) bool {
	site := &sites[index]
	if preempted != nil {
		overtake(site, listAccesses)
	} else if site.visits.count(maxVisitsPerRound) {
		Host.siteCountdown--
		if Host.siteCountdown == -1 {
			preempt(site, listAccesses)
		} else {
			site.sample(listAccesses)
		}
	}
	return false
}

const maxRareWrites = 16

// IsRareWrite runs before At if the statement writes to a map. It makes At pause on the site's 1st, 2nd, 4th…
// write. A random pause would seldom hit a line that runs only a few times, such as one that registers a new
// key.
func IsRareWrite(index int) bool {
	site := &sites[index]
	// Host.round stays 0 if preemption is disabled.
	if site.mapWrites == maxRareWrites || preempted != nil || Host.round == 0 {
		return false
	}
	isDue := site.mapWrites&(site.mapWrites+1) == 0
	// If the host refuses, leave this write uncounted, so that the next one gets the pause.
	if isDue && js.CallHost(callPlanExtraPause, nil) == 0 {
		return false
	}
	site.mapWrites++
	if isDue {
		site.visits = visitCounter{}
		Host.siteCountdown = 0
		Host.IsWatching = true
	}
	return isDue
}

// visitCounter counts how often goroutines have come to a place in the current round.
type visitCounter struct {
	round  uint32
	visits int
}

// count reports whether this visit is among the first `limit` of its round.
func (c *visitCounter) count(limit int) bool {
	if c.round != Host.round {
		*c = visitCounter{round: Host.round}
	}
	c.visits++
	return c.visits <= limit
}

// beforeLock is the preemption point before a Lock. It has its own countdown, because pauses here find more
// bugs. It applies only to a goroutine that has locked before. Such a goroutine either holds a mutex, as in a
// lock-order deadlock, or is between two critical sections, as in a check-then-act race.
func beforeLock(site *Site) {
	if !Host.IsWatching || preempted != nil || !current().hasLocked || !site.visits.count(maxVisitsPerRound) {
		return
	}
	Host.lockCountdown--
	if Host.lockCountdown == -1 {
		preempt(site, NoAccesses)
	}
}

func preempt(site *Site, listAccesses func(*Site)) {
	p := &preemption{goroutine: current(), site: site, isListing: true, overtakenBy: []int64{}}
	start := Host.now
	guard.Lock()
	preempted = p
	pauseCount++
	site.visit(listAccesses, p.goroutine)
	p.isListing = false
	guard.Unlock()

	// Preserve the timer mark. The program did not set this timer, so it must not appear as the cause of
	// later lines.
	timerMark := *runtime.GlomersTimerMark()
	time.Sleep(time.Duration(js.CallHost(callBeginPause, nil)) * time.Millisecond)
	*runtime.GlomersTimerMark() = timerMark

	guard.Lock()
	defer guard.Unlock()
	preempted = nil
	Host.IsWatching = false
	js.CallHost(callEndPause, nil)
	duration := Host.now - start
	report(callReportPreemption, preemptionJSON{
		Age:         duration,
		Duration:    duration,
		Source:      site.source(),
		Message:     p.goroutine.handledMessage(),
		OvertakenBy: p.overtakenBy,
	})
}

// overtake compares the caller's accesses with those of the preempted goroutine.
func overtake(site *Site, listAccesses func(*Site)) {
	g := current()
	guard.Lock()
	defer guard.Unlock()
	if preempted == nil {
		return
	}
	preempted.noteHandler(g.message)
	if len(preempted.accesses) > 0 {
		site.visit(listAccesses, g)
	}
}

func (p *preemption) noteHandler(message int64) {
	if message == noMessage || len(p.overtakenBy) == maxOvertakingMessages {
		return
	}
	for _, known := range p.overtakenBy {
		if known == message {
			return
		}
	}
	p.overtakenBy = append(p.overtakenBy, message)
}

type preemptionJSON struct {
	Age         int64      `json:"age"`
	Duration    int64      `json:"duration"`
	Source      sourceLine `json:"source"`
	Message     *int64     `json:"message"`
	OvertakenBy []int64    `json:"overtakenBy"`
}
