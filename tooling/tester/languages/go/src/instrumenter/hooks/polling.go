// Lets time pass in loops that poll. WebAssembly has no preemption and computing takes no virtual time, so a
// loop such as `for !ready.Load() {}` would otherwise stop the whole simulation.
//
// A loop sleeps once its iterations in one instant have used up an allowance, and only an iteration that polls
// costs much of it. An iteration computes if it advances a variable on which the loop's end depends, or if it
// changes something and observes neither other goroutines nor the clock. Any other iteration polls.

package race

import "time"

const (
	// The allowance halves with each sleep, so that polling takes little real time. An iteration that computes
	// costs 1, so such a loop sleeps only if it is probably endless, and the report can then name its line.
	initialAllowance = 1 << 27
	pollCost         = 1 << 10
	// Calling a dependency or using a channel is far slower than reading a flag.
	slowPollCost  = 1 << 14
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
	// The counters when the latest iteration began, and whether Advance has been called since.
	counters    activityCounters
	hasAdvanced bool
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

// Changes counts the updates that outlast an iteration, and the calls of standard packages that only compute.
var Changes uint64

var observations uint64

type activityCounters struct{ changes, observations, steps uint64 }

// Change precedes a call of a standard package that only computes. Like Step, it returns false.
func Change() bool {
	Changes++
	return false
}

// Observe precedes whatever can see other goroutines or the clock. Like Step, it returns false.
func Observe() bool {
	observations++
	return false
}

// Advance precedes a statement such as `i++`, in a loop whose end depends on i.
func Advance(index int) {
	sites[index].loop.hasAdvanced = true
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
	loop.cost += loop.finishIteration()
	if loop.iterations > minIterations && loop.cost > initialAllowance>>loop.sleeps {
		sleepInLoop(site)
	}
}

// finishIteration returns the cost of the iteration that has just ended.
func (loop *loopState) finishIteration() int {
	before, hasAdvanced := loop.counters, loop.hasAdvanced
	loop.counters = activityCounters{Changes, observations, stepCount}
	loop.hasAdvanced = false
	switch {
	case hasAdvanced || Changes != before.changes && observations == before.observations:
		return 1
	case stepCount != before.steps:
		return slowPollCost
	}
	return pollCost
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
