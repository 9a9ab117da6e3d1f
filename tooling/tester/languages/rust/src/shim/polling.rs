//! Advances virtual time in busy loops.
//!
//! Calls take no virtual time, so a loop that polls a channel or watches the clock would never end its turn. We
//! therefore make its thread take *naps*, which are short sleeps in virtual time. A thread naps for one of two
//! reasons:
//!
//! - `idling.rs` has shown that the loop only waits. The naps then delay no work.
//! - The thread has spent too much *effort*: a weighted count of its calls to the shim. The loop may be doing useful
//!   work, so we report that the run diverges from real time.
//!
//! Effort is reset by *progress*: reading input, sending a message, or waiting for a later turn.

use crate::clocks::{Clock, Nanoseconds, Timeout, NS_PER_MS};
use crate::idling::Check;
use crate::node::{self, Node};
use crate::protocol::Item;
use crate::scheduler::Event;
use crate::{turns, unsupported};

/// A thread may spend this much effort without progress before it must nap.
const FREE_EFFORT: u32 = 2_000_000;
const EFFORT_BETWEEN_NAPS: u32 = 20_000;
/// Ordinary code makes many atomic operations, as in `Arc::clone`, so they cost no effort until one thread has made
/// this many without progress. From then on they cost effort in all threads. Otherwise every new spinning thread
/// would run through the whole allowance again.
const FREE_ATOMICS: u64 = 20_000_000;
/// We run an idle check after this many steps without progress, and again whenever the count has doubled. A step is
/// one call to the shim.
const FIRST_CHECK_STEPS: u64 = 4_096;
/// Naps start at this length and grow while nothing happens, because a turn costs more than a real poll.
const NAP_GROWTH_NS: Nanoseconds = NS_PER_MS / 4;
const MAX_NAP_NS: Nanoseconds = 4 * NS_PER_MS;
/// We report a divergence when naps reach this length. The shorter naps before it add up to 2.5 ms, a delay that a
/// real scheduler could cause too. That is enough to end a loop that rounds its timeout down to whole milliseconds,
/// and so polls during the last one.
const DIVERGENT_NAP_NS: Nanoseconds = 5 * NAP_GROWTH_NS;

#[derive(Clone, Copy, PartialEq)]
pub enum Work {
    Allocation,
    Atomic,
    /// Any system call.
    Call,
    /// A wait that another thread ends within the same turn.
    Handoff,
    /// A reading of a clock, a yield, or a wait with a timeout of 0.
    Poll,
}

impl Work {
    /// Returns the effort that this work costs. Work that is typical of busy-waiting costs more.
    fn weigh(self, has_spun: bool) -> u32 {
        match self {
            Work::Atomic if has_spun => 100,
            Work::Atomic => 0,
            Work::Allocation => 1,
            Work::Call => 10,
            Work::Handoff => 100,
            Work::Poll => 1_000,
        }
    }

    /// Whether this work counts as a step. `Handoff` and `Poll` do not, because they are charged in addition to a
    /// `Call`.
    fn is_step(self) -> bool {
        matches!(self, Work::Allocation | Work::Atomic | Work::Call)
    }
}

enum Nap {
    Idle { freezes_clock: bool },
    Exhausted,
}

/// A thread's work since its last progress.
#[derive(Default)]
pub struct Effort {
    spent: u32,
    steps: u64,
    /// The value of `steps` when the thread was last exhausted.
    steps_at_last_nap: Option<u64>,
    atomics: u64,
    check: Option<Check>,
    has_frozen_clock: bool,
    last_nap: Nanoseconds,
    last_idle_nap: Nanoseconds,
}

impl Effort {
    pub fn freezes_clock(&self) -> bool {
        self.check.as_ref().is_some_and(|check| check.freezes_clock)
    }
}

pub fn note_progress(node: &mut Node) {
    node.running_thread().effort = Effort::default();
    node.activity += 1;
}

pub fn spend(work: Work) {
    match node::with(|node| add_work(node, work)) {
        Some(Nap::Idle { freezes_clock }) => nap_while_idle(freezes_clock),
        Some(Nap::Exhausted) => nap_when_exhausted(),
        None => {}
    }
}

/// Charges work to the running thread, and advances any idle check. Returns the nap that is due, if any.
fn add_work(node: &mut Node, work: Work) -> Option<Nap> {
    let thread = node.threads.get_mut(&node.scheduler.running()).expect("the running thread has not ended");
    let effort = &mut thread.effort;
    if let Some(check) = &mut effort.check {
        // A handoff ends the check, because a thread that alternates with another may be helping it do work.
        let is_idle = match work {
            Work::Handoff => false,
            _ if work.is_step() => check.take_step(&node.heap)?,
            _ => return None,
        };
        let freezes_clock = check.freezes_clock;
        effort.check = None;
        if is_idle {
            return Some(Nap::Idle { freezes_clock });
        }
        effort.last_idle_nap = 0;
        node.activity += 1;
    }
    if work == Work::Atomic {
        effort.atomics += 1;
        node.has_spun |= effort.atomics > FREE_ATOMICS;
    }
    effort.spent += work.weigh(node.has_spun);
    if work.is_step() {
        effort.steps += 1;
        if effort.steps >= FIRST_CHECK_STEPS && effort.steps.is_power_of_two() {
            effort.check = Some(Check::new(false));
        }
    }
    if effort.spent < FREE_EFFORT {
        return None;
    }
    // Before napping, check once with a frozen clock whether the loop only waits for time to pass. We do this so late
    // because programs use timestamps as ids, and a frozen clock would repeat them.
    if work == Work::Poll && !effort.has_frozen_clock {
        effort.has_frozen_clock = true;
        effort.check = Some(Check::new(true));
        node.clocks.read(Clock::Wall);
        return None;
    }
    Some(Nap::Exhausted)
}

fn nap_while_idle(freezes_clock: bool) {
    let (nap, activity) = node::with(|node| {
        let last_nap = node.running_thread().effort.last_idle_nap;
        ((2 * last_nap).clamp(NAP_GROWTH_NS, MAX_NAP_NS), node.activity)
    });
    turns::suspend(Event::NextTurn, Timeout::After(nap));
    // Let the other ready threads run first, because they may do what the loop is waiting for.
    node::with(|node| node.scheduler.demote());
    turns::give_way();
    node::with(|node| {
        let mut effort = Effort::default();
        if node.activity == activity {
            effort.check = Some(Check::after_nap(freezes_clock));
            effort.last_idle_nap = nap;
        }
        node.running_thread().effort = effort;
        // Advance the clock, so that the next read returns a new value even if the clock is then frozen.
        node.clocks.read(Clock::Wall);
    });
}

fn nap_when_exhausted() {
    let (nap, diverges) = node::with(|node| {
        // Do not report a divergence during our own pause. A channel's receiver spins while its sender is paused in
        // mid-send.
        let is_exempt = node.pauses.is_pausing();
        let thread = node.running_thread();
        let nap = MAX_NAP_NS.min(thread.effort.last_nap + NAP_GROWTH_NS);
        let diverges = nap == DIVERGENT_NAP_NS && !is_exempt;
        thread.effort.spent = FREE_EFFORT - EFFORT_BETWEEN_NAPS;
        thread.effort.last_nap = nap;
        // The simulator counts these steps against its budget, because a loop can make it slower than real time.
        let steps = thread.effort.steps;
        if let Some(earlier_steps) = thread.effort.steps_at_last_nap.replace(steps) {
            node.effects.add("spun", &[Item::Number((steps - earlier_steps) as i64)]);
        }
        (nap, diverges)
    });
    if diverges {
        unsupported::report_divergence("polls at full speed");
    }
    turns::suspend(Event::NextTurn, Timeout::After(nap));
}
