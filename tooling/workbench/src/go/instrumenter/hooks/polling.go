// Lets time pass in loops that poll. WebAssembly has no preemption and computing takes no virtual time, so a
// loop such as `for !ready.Load() {}` would otherwise stop the whole simulation.

package race

import "time"

const (
	// A loop sleeps once its iterations in one instant cost this much. A loop that only computes seldom does.
	// The allowance halves with each sleep, so that polling takes little real time.
	initialAllowance = 1 << 17
	// An iteration costs 1, and this much more if it calls a dependency or uses a channel, which is far slower.
	stepCost      = 15
	minIterations = 4
	pollInterval  = time.Millisecond
	// Goroutines in the same loop share the processor: each further group of this size adds an interval.
	sleepersPerInterval = 8
	// A longer gap between two sleeps of a goroutine means that it has left the loop in between.
	maxPollGap = int64(time.Second)
)

type loopState struct {
	instant int64
	// The iterations in that instant, and their cost.
	iterations int
	cost       int
	// The value of stepCount in the latest iteration.
	stepCount uint64
	// How often the loop has slept since it last waited by itself, and whether it did in that instant.
	sleeps   uint
	hasSlept bool
	// The number of goroutines that sleep in it now.
	sleepers int
}

type pollingState struct {
	site     *Site
	since    int64
	isAsleep bool
	lastAt   int64
}

// EnterLoop precedes a loop that may poll.
func EnterLoop(index int) {
	if loop := &sites[index].loop; loop.sleepers == 0 {
		*loop = loopState{}
	}
}

// Iterate begins each iteration of such a loop.
func Iterate(index int) {
	site := &sites[index]
	loop := &site.loop
	if loop.instant != Host.now {
		loop.beginInstant()
	}
	loop.iterations++
	loop.cost++
	if loop.stepCount != stepCount {
		loop.stepCount = stepCount
		loop.cost += stepCost
	}
	if loop.iterations > minIterations && loop.cost > initialAllowance>>loop.sleeps {
		sleepInLoop(site)
	}
}

func (loop *loopState) beginInstant() {
	if !loop.hasSlept && loop.sleepers == 0 {
		loop.sleeps = 0
	}
	loop.instant = Host.now
	loop.iterations = 0
	loop.cost = 0
	loop.hasSlept = false
}

func sleepInLoop(site *Site) {
	polling := &current().polling
	if polling.site != site || Host.now-polling.lastAt > maxPollGap {
		*polling = pollingState{site: site, since: Host.now}
	}
	loop := &site.loop
	loop.sleeps++
	loop.hasSlept = true
	loop.sleepers++
	polling.isAsleep = true
	time.Sleep(pollInterval * time.Duration(1+loop.sleepers/sleepersPerInterval))
	polling.isAsleep = false
	polling.lastAt = Host.now
	loop.sleepers--
}
