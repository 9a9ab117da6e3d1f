// Finds the lines that called the two halves of a check-then-act.
//
// In `if !s.has(v) { s.add(v) }`, the Unlock is in one method and the Lock in another. Neither is at fault, but
// the function that calls both is.

package race

import "runtime"

// Walking a stack is slow, so a loop that locks for each item has only its first few stacks recorded.
const maxStacksPerRound = 4

// callStack has the return addresses of a goroutine, innermost first. It is nil if it is unknown.
type callStack []uintptr

func captureStack() callStack {
	var pcs [maxStackDepth]uintptr
	depth := runtime.Callers(1, pcs[:])
	// Stacks are compared from their outermost frames, which a truncated one lacks.
	if depth == len(pcs) {
		return nil
	}
	return append(callStack(nil), pcs[:depth]...)
}

// captureUnlockStack returns the stack of an Unlock if a preemption may follow it.
func captureUnlockStack(site *Site) callStack {
	if !Host.IsWatching || preempted != nil || !site.visits.count(maxStacksPerRound) {
		return nil
	}
	return captureStack()
}

// ownFrame is a frame in one of the author's files.
type ownFrame struct {
	runtime.Frame
	file int
}

// listOwnFrames returns the frames outermost first.
func (stack callStack) listOwnFrames() []ownFrame {
	var own []ownFrame
	frames := runtime.CallersFrames(stack)
	for hasMore := len(stack) > 0; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		if file, isOwn := findFile(frame.File); isOwn {
			own = append([]ownFrame{{frame, file}}, own...)
		}
	}
	return own
}

// findCallers returns the two calls in the innermost function that both stacks share. Either is nil if that
// function unlocks or locks by itself, and both are if there is no such function.
func findCallers(unlock, lock callStack) (unlockCaller, lockCaller *sourceLine) {
	unlockFrames := unlock.listOwnFrames()
	lockFrames := lock.listOwnFrames()
	for depth := 0; depth < len(unlockFrames) && depth < len(lockFrames); depth++ {
		if unlockFrames[depth].Function != lockFrames[depth].Function {
			break
		}
		if unlockFrames[depth].PC != lockFrames[depth].PC {
			return quoteCaller(unlockFrames, depth), quoteCaller(lockFrames, depth)
		}
	}
	return nil, nil
}

func quoteCaller(frames []ownFrame, depth int) *sourceLine {
	if depth == len(frames)-1 {
		return nil
	}
	line := quoteLine(frames[depth].file, frames[depth].Line)
	return &line
}
