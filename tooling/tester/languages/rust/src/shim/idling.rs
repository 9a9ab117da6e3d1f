//! Distinguishes a loop that only waits from one that does work, by cycle detection.
//!
//! Suppose a thread returns to the same place with the same registers, stack, heap and statics. It will then repeat
//! that cycle forever, unless another thread acts or the clock advances. We call such a thread *idle*.
//!
//! A *step* is one call from the thread to the shim. At each step, we hash the registers and the stack, which is
//! cheap. Only when that hash repeats do we also hash the rest of memory.

use crate::edge::state;
use crate::heap::Heap;

/// A check lasts this many steps, even if it finds a cycle sooner. Stale shim data on the stack may hide the first
/// repetition, and the run's timing must not depend on that.
const CHECK_STEPS: usize = 96;

/// Watches a thread for a few iterations of its loop.
#[derive(Default)]
pub struct Check {
    /// Whether the monotonic clock is frozen during this check. Otherwise a loop that reads it would never repeat a
    /// state.
    pub freezes_clock: bool,
    /// Whether we can skip hashing memory, because the thread was idle before its last nap, and nothing has happened
    /// since. Never true for a thread that reads the clock, because the passing time may have given it work.
    trusts_memory: bool,
    steps: usize,
    /// The hashes of the thread's registers and stack.
    states: Vec<u64>,
    /// The first hash in `states` that repeated, paired with the hash of memory at its latest occurrence.
    candidate: Option<(u64, u64)>,
    is_idle: bool,
}

impl Check {
    pub fn new(freezes_clock: bool) -> Self {
        Self { freezes_clock, ..Self::default() }
    }

    pub fn after_nap(freezes_clock: bool) -> Self {
        Self { freezes_clock, trusts_memory: !freezes_clock, ..Self::default() }
    }

    /// Returns `None` while the check continues. After its last step, returns whether the thread is idle.
    pub fn take_step(&mut self, heap: &Heap) -> Option<bool> {
        if !self.is_idle {
            self.is_idle = self.closes_cycle(heap);
        }
        self.steps += 1;
        (self.steps == CHECK_STEPS).then_some(self.is_idle)
    }

    fn closes_cycle(&mut self, heap: &Heap) -> bool {
        if heap.has_large_blocks {
            return false;
        }
        let Some(state) = state::hash_thread() else { return false };
        if !self.states.contains(&state) {
            self.states.push(state);
            return false;
        }
        if self.trusts_memory {
            return true;
        }
        if self.candidate.is_some_and(|(candidate, _)| candidate != state) {
            return false;
        }
        let current = Some((state, state::hash_memory(heap)));
        std::mem::replace(&mut self.candidate, current) == current
    }
}
