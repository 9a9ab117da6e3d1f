// Records which goroutine holds each mutex, and which ones wait for it.
//
// The instrumenter turns `s.mu.Lock()` into `Mutex(site, &s.mu).Lock()`. The wrappers have the methods of the
// types that they wrap, so `defer`, `go` and method values keep their meaning.

package race

import (
	"sync"
	"unsafe"
)

// lockRequest is a call of Lock or RLock: one that waits, or one that has succeeded and holds the mutex.
type lockRequest struct {
	mutex     unsafe.Pointer
	isRead    bool
	goroutine *goroutine
	site      *Site
	// When the wait or the hold began.
	since int64
}

// holds lists the requests that currently hold a mutex, oldest first. There are seldom more than a few.
var holds []lockRequest

// TrackedMutex wraps a *sync.Mutex.
type TrackedMutex struct {
	site  *Site
	mutex *sync.Mutex
}

// Mutex wraps a mutex for one call.
func Mutex(index int, mutex *sync.Mutex) TrackedMutex {
	return TrackedMutex{&sites[index], mutex}
}

func (m TrackedMutex) Lock() {
	beforeLock(m.site)
	request := newRequest(m.site, unsafe.Pointer(m.mutex), false)
	if !m.mutex.TryLock() {
		request.await(m.mutex.Lock)
	}
	request.hold()
}

func (m TrackedMutex) TryLock() bool {
	return newRequest(m.site, unsafe.Pointer(m.mutex), false).holdIf(m.mutex.TryLock())
}

func (m TrackedMutex) Unlock() {
	release(unsafe.Pointer(m.mutex))
	m.mutex.Unlock()
}

// TrackedRWMutex wraps a *sync.RWMutex.
type TrackedRWMutex struct {
	site  *Site
	mutex *sync.RWMutex
}

// RWMutex wraps a mutex for one call.
func RWMutex(index int, mutex *sync.RWMutex) TrackedRWMutex {
	return TrackedRWMutex{&sites[index], mutex}
}

func (m TrackedRWMutex) Lock() {
	beforeLock(m.site)
	request := newRequest(m.site, unsafe.Pointer(m.mutex), false)
	if !m.mutex.TryLock() {
		request.await(m.mutex.Lock)
	}
	request.hold()
}

func (m TrackedRWMutex) RLock() {
	beforeLock(m.site)
	request := newRequest(m.site, unsafe.Pointer(m.mutex), true)
	if !m.mutex.TryRLock() {
		request.await(m.mutex.RLock)
	}
	request.hold()
}

func (m TrackedRWMutex) TryLock() bool {
	return newRequest(m.site, unsafe.Pointer(m.mutex), false).holdIf(m.mutex.TryLock())
}

func (m TrackedRWMutex) TryRLock() bool {
	return newRequest(m.site, unsafe.Pointer(m.mutex), true).holdIf(m.mutex.TryRLock())
}

func (m TrackedRWMutex) Unlock() {
	release(unsafe.Pointer(m.mutex))
	m.mutex.Unlock()
}

func (m TrackedRWMutex) RUnlock() {
	release(unsafe.Pointer(m.mutex))
	m.mutex.RUnlock()
}

// Locker wraps a sync.Locker for one call, if it is a mutex.
func Locker(index int, locker sync.Locker) sync.Locker {
	switch mutex := locker.(type) {
	case *sync.Mutex:
		return Mutex(index, mutex)
	case *sync.RWMutex:
		return RWMutex(index, mutex)
	}
	return locker
}

// TrackedCond wraps a *sync.Cond. We track it because Wait unlocks and relocks a mutex.
type TrackedCond struct {
	cond *sync.Cond
}

// Cond wraps a condition variable for one call.
func Cond(_ int, cond *sync.Cond) TrackedCond {
	return TrackedCond{cond}
}

func (c TrackedCond) Wait() {
	var mutex unsafe.Pointer
	switch locker := c.cond.L.(type) {
	case *sync.Mutex:
		mutex = unsafe.Pointer(locker)
	case *sync.RWMutex:
		mutex = unsafe.Pointer(locker)
	}
	released, wasHeld := release(mutex)
	c.cond.Wait()
	if wasHeld {
		newRequest(released.site, mutex, false).hold()
	}
}

func newRequest(site *Site, mutex unsafe.Pointer, isRead bool) lockRequest {
	return lockRequest{mutex, isRead, current(), site, Host.now}
}

func (r lockRequest) await(lock func()) {
	guard.Lock()
	r.goroutine.awaited = &r
	checkForDeadlock(&r)
	guard.Unlock()
	lock()
	r.goroutine.awaited = nil
}

func (r lockRequest) hold() {
	r.since = Host.now
	r.goroutine.lastActiveAt = Host.now
	r.goroutine.hasLocked = true
	guard.Lock()
	// We got the mutex, so uninstrumented code must have released any conflicting hold. Drop such holds.
	for i := len(holds) - 1; i >= 0; i-- {
		if holds[i].conflictsWith(&r) {
			removeHold(i)
		}
	}
	holds = append(holds, r)
	guard.Unlock()
}

func (r lockRequest) holdIf(isLocked bool) bool {
	if isLocked {
		r.hold()
	}
	return isLocked
}

func (r *lockRequest) conflictsWith(other *lockRequest) bool {
	return r.mutex == other.mutex && !(r.isRead && other.isRead)
}

// release removes the caller's latest hold on the mutex. If the caller has none, it removes the oldest hold,
// because Go lets any goroutine unlock a mutex.
func release(mutex unsafe.Pointer) (released lockRequest, wasHeld bool) {
	g := current()
	guard.Lock()
	found := -1
	for i := len(holds) - 1; i >= 0; i-- {
		if holds[i].mutex != mutex {
			continue
		}
		found = i
		if holds[i].goroutine == g {
			break
		}
	}
	if found >= 0 {
		released = holds[found]
		// The instrumenter's syntactic analysis can miss a handover, so record the ones that we observe.
		if released.goroutine != g {
			released.site.MayBeHandedOver = true
		}
		removeHold(found)
	}
	guard.Unlock()
	return released, found >= 0
}

func removeHold(index int) {
	holds = append(holds[:index], holds[index+1:]...)
}
