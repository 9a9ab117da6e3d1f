// Advances virtual time in loops that poll. WebAssembly has no preemption, and computation takes no virtual
// time, so a loop such as `for !ready.Load() {}` would otherwise hang the simulation.
//
// Each loop has an allowance per instant of virtual time, and sleeps when its iterations have used it up. An
// iteration that computes is cheap, and one that polls is expensive. An iteration computes if either:
//
//   - it advances a variable on which the loop's exit depends, or
//   - it has a side effect, and observes neither other goroutines nor the clock.
//
// Any other iteration polls.

package race

import "time"

const (
	// The allowance halves with each sleep, so that polling takes little real time. An iteration that
	// computes costs 1, so a computing loop sleeps only if it is probably endless. The report can then name
	// its line.
	initialAllowance = 1 << 27
	pollCost         = 1 << 10
	// A poll that may block, such as a channel operation or a call to a dependency, costs more. It takes far
	// more real time than reading a flag.
	slowPollCost  = 1 << 14
	minIterations = 4
	pollInterval  = time.Millisecond
	// Goroutines that poll in the same loop share one CPU. So each sleep grows by one interval for every this
	// many sleepers.
	sleepersPerInterval = 8
	// After a longer gap between two sleeps, we assume that the goroutine left the loop in between.
	maxPollGap = int64(time.Second)
)

type loopState struct {
	instant int64
	// The number of iterations during `instant`, and their total cost.
	iterations int
	cost       int
	// The counters when the latest iteration began, and whether Advance has been called since.
	counters    activityCounters
	hasAdvanced bool
	// How often we have put the loop to sleep since it last waited on its own, and whether we did so during
	// `instant`.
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

// Changes counts side effects: updates that outlive a loop iteration, and calls to standard packages that
// only compute.
var Changes uint64

var observations uint64

type activityCounters struct{ changes, observations, steps uint64 }

// Change runs before a call to a standard package that only computes. Like Step, it returns false.
func Change() bool {
	Changes++
	return false
}

// Observe runs before an operation that can observe other goroutines or the clock. Like Step, it returns
// false.
func Observe() bool {
	observations++
	return false
}

// Advance runs before a statement such as `i++`, if the loop's exit condition depends on i.
func Advance(index int) {
	sites[index].loop.hasAdvanced = true
}

// EnterLoop runs before a loop that may poll. It resets the loop's state, unless another goroutine sleeps in
// it.
func EnterLoop(index int) {
	if loop := &sites[index].loop; loop.sleepers == 0 {
		*loop = loopState{}
	}
}

// Iterate runs at the start of each iteration of a loop that may poll, and sleeps if the allowance is used
// up.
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
