// Lets time pass in loops that poll. WebAssembly has no preemption and computing takes no virtual time, so a
// loop such as `for !ready.Load() {}` would otherwise stop the whole simulation.

package race

import "time"

const (
	// A loop sleeps after this many iterations in one instant. A loop that only computes seldom has that many.
	initialAllowance = 1 << 17
	// The allowance halves with each sleep, down to this, so that polling costs little real time.
	minAllowance = 4
	pollInterval = time.Millisecond
	// A longer gap between two sleeps of a goroutine means that it has left the loop in between.
	maxPollGap = int64(time.Second)
)

type loopState struct {
	instant    int64
	iterations int
	sleeps     uint
}

type pollingState struct {
	site     *Site
	since    int64
	isAsleep bool
	lastAt   int64
}

// EnterLoop precedes a loop that may poll.
func EnterLoop(index int) {
	sites[index].loop = loopState{}
}

// Iterate begins each iteration of such a loop.
func Iterate(index int) {
	site := &sites[index]
	loop := &site.loop
	if loop.instant != Host.now {
		loop.instant = Host.now
		loop.iterations = 0
	}
	loop.iterations++
	if loop.iterations > minAllowance && loop.iterations > initialAllowance>>loop.sleeps {
		loop.sleeps++
		sleepInLoop(site)
	}
}

func sleepInLoop(site *Site) {
	polling := &current().polling
	if polling.site != site || Host.now-polling.lastAt > maxPollGap {
		*polling = pollingState{site: site, since: Host.now}
	}
	polling.lastAt = Host.now
	polling.isAsleep = true
	time.Sleep(pollInterval)
	polling.isAsleep = false
}
