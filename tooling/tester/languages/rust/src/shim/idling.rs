//! Tells a loop that only waits from one that works, by cycle detection. A thread that returns to the same place, with
//! the same registers, stack, heap and statics, will do so for ever, unless another thread acts or the clock moves.
//! Such a thread is *idle*.

use crate::edge::state;
use crate::heap::Heap;

/// A check always takes this many steps. Leftovers of the shim on the stack may hide the first repeat, and the run must
/// not depend on that.
const CHECK_STEPS: usize = 96;

/// Watches a thread for a few rounds of its loop.
#[derive(Default)]
pub struct Check {
    /// Whether the thread's readings leave the clock where it is. Otherwise no state with a reading would repeat.
    pub stops_clock: bool,
    /// The thread was idle before its nap, and nothing has happened since. So its memory need not be read again,
    /// unless it watches the clock, which may have given it work.
    trusts_memory: bool,
    steps: usize,
    /// The hashes of the thread's registers and stack.
    states: Vec<u64>,
    /// The first state that has repeated, and the hash of the memory then.
    candidate: Option<(u64, u64)>,
    is_idle: bool,
}

impl Check {
    pub fn new(stops_clock: bool) -> Self {
        Self { stops_clock, ..Self::default() }
    }

    pub fn after_nap(stops_clock: bool) -> Self {
        Self { stops_clock, trusts_memory: !stops_clock, ..Self::default() }
    }

    /// Returns whether the thread is idle, once the check is over.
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
