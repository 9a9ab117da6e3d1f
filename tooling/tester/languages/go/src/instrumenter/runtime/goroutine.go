// The build adds this file to package runtime, which has no public way to identify or inspect a goroutine.

package runtime

import "unsafe"

// GlomersGoroutine identifies a goroutine. The runtime reuses a descriptor, but never an id.
type GlomersGoroutine struct {
	Descriptor unsafe.Pointer
	ID         uint64
}

// GlomersCurrentGoroutine returns the calling goroutine.
func GlomersCurrentGoroutine() GlomersGoroutine {
	gp := getg()
	return GlomersGoroutine{unsafe.Pointer(gp), uint64(gp.goid)}
}

// GlomersLatestGoroutineID returns the id of the goroutine that was started last. This target has one processor.
func GlomersLatestGoroutineID() uint64 {
	return getg().m.p.ptr().goidcache - 1
}

// GlomersIsOnStack reports whether an address is in the calling goroutine's stack.
func GlomersIsOnStack(address uintptr) bool {
	bounds := getg().stack
	return bounds.lo <= address && address < bounds.hi
}

// HasEnded reports whether the goroutine has returned from its outermost function.
func (r GlomersGoroutine) HasEnded() bool {
	gp := (*g)(r.Descriptor)
	return uint64(gp.goid) != r.ID || readgstatus(gp)&^_Gscan == _Gdead
}

// WaitReason returns the state that a stack trace shows, such as "select", or "" unless the goroutine waits.
func (r GlomersGoroutine) WaitReason() string {
	gp := (*g)(r.Descriptor)
	if r.HasEnded() || readgstatus(gp)&^_Gscan != _Gwaiting {
		return ""
	}
	return gp.waitreason.String()
}

// Callers is like the function Callers, for a goroutine that waits.
func (r GlomersGoroutine) Callers(pcs []uintptr) int {
	if r.WaitReason() == "" {
		return 0
	}
	return gcallers((*g)(r.Descriptor), 0, pcs)
}

// ContextAddress returns the address at which the goroutine saves its stack pointer, and then its program counter,
// when it waits. The host walks its stack from there.
func (r GlomersGoroutine) ContextAddress() uintptr {
	return uintptr(unsafe.Pointer(&(*g)(r.Descriptor).sched))
}

// glomersThreadState is a raw copy of the runtime's thread struct, which contains its random number
// generators. We copy all of it, because the fields' names differ between Go releases.
type glomersThreadState [unsafe.Sizeof(m{})]byte

var glomersFrozenState glomersThreadState

// GlomersFreeze saves the thread's state, and disables preemption until GlomersThaw. The caller must not
// block in between.
func GlomersFreeze() {
	glomersFrozenState = *(*glomersThreadState)(unsafe.Pointer(acquirem()))
}

// GlomersThaw restores the thread's state, which undoes any random draws since GlomersFreeze.
func GlomersThaw() {
	mp := getg().m
	*(*glomersThreadState)(unsafe.Pointer(mp)) = glomersFrozenState
	releasem(mp)
}
