//! Lets time pass in a loop that never waits for the simulator. A call takes no virtual time, so a loop that polls a
//! channel or watches the clock would keep the turn for ever. After much work, its thread takes *naps*.

use crate::clocks::{Nanoseconds, Timeout, NS_PER_MS};
use crate::scheduler::Event;
use crate::{node, turns, unsupported};

/// A thread may spend this much without sending a message or waiting for a later turn.
const FREE_EFFORT: u32 = 2_000_000;
const EFFORT_BETWEEN_NAPS: u32 = 20_000;
/// A turn costs more than a real poll, so the naps grow while nothing happens.
const NAP_GROWTH_NS: Nanoseconds = NS_PER_MS / 4;
const MAX_NAP_NS: Nanoseconds = 4 * NS_PER_MS;
/// A loop that rounds its timeout down to whole milliseconds polls during the last one. The naps before this one last
/// 2.5 ms in all, so they end such a loop, and delay a thread no more than a real scheduler may.
const DIVERGENT_NAP_NS: Nanoseconds = 5 * NAP_GROWTH_NS;

/// Each value is an effort. It is higher for work that is more typical of a loop that only waits.
#[derive(Clone, Copy)]
pub enum Work {
    Allocation = 1,
    /// Any system call.
    Call = 10,
    Lock = 50,
    /// A wait that another thread ends within the same turn.
    Handoff = 100,
    /// A reading of a clock, a yield, or a wait with a timeout of 0.
    Poll = 1_000,
}

#[derive(Default)]
pub struct Effort {
    spent: u32,
    last_nap: Nanoseconds,
}

impl Effort {
    /// Returns the length of the nap that is due, if one is.
    pub fn add(&mut self, work: Work) -> Option<Nanoseconds> {
        self.spent += work as u32;
        if self.spent < FREE_EFFORT {
            return None;
        }
        self.spent = FREE_EFFORT - EFFORT_BETWEEN_NAPS;
        self.last_nap = MAX_NAP_NS.min(self.last_nap + NAP_GROWTH_NS);
        Some(self.last_nap)
    }
}

pub fn spend(work: Work) {
    let Some(nap) = node::with(|node| node.running_thread().effort.add(work)) else { return };
    if nap == DIVERGENT_NAP_NS {
        // The loop may be doing work, which then takes far longer than it would.
        unsupported::report_divergence("polls at full speed");
    }
    turns::suspend(Event::NextTurn, Timeout::After(nap));
}
