//! Lets time pass in a loop that never waits for the simulator. A call takes no virtual time, so a loop that polls a
//! channel or watches the clock would keep the turn for ever. Its thread takes *naps*, for one of two reasons:
//!
//! - `idling.rs` shows that the loop only waits. Then the naps delay no work.
//! - The thread has spent much effort. The loop may be doing work, so the run diverges from real time.

use crate::clocks::{Clock, Nanoseconds, Timeout, NS_PER_MS};
use crate::idling::Check;
use crate::node::{self, Node};
use crate::protocol::Item;
use crate::scheduler::Event;
use crate::{turns, unsupported};

/// A thread may spend this much without *progress*: reading input, sending a message or waiting for a later turn.
const FREE_EFFORT: u32 = 2_000_000;
const EFFORT_BETWEEN_NAPS: u32 = 20_000;
/// Work is full of atomic operations, as in `Arc::clone`. They take no effort until a thread has made this many without
/// progress. From then on they do in all threads, or each new one that counts its rounds would take as many again.
const FREE_ATOMICS: u64 = 20_000_000;
/// A thread is checked after this many steps without progress, and again whenever their number has doubled.
const FIRST_CHECK_STEPS: u64 = 4_096;
/// A turn costs more than a real poll, so the naps grow while nothing happens.
const NAP_GROWTH_NS: Nanoseconds = NS_PER_MS / 4;
const MAX_NAP_NS: Nanoseconds = 4 * NS_PER_MS;
/// A loop that rounds its timeout down to whole milliseconds polls during the last one. The naps before this one last
/// 2.5 ms in all, so they end such a loop, and delay a thread no more than a real scheduler may.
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
    /// The effort is higher for work that is more typical of a loop that only waits.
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

    /// Whether it stands for a call of the shim. The other kinds come on top of a `Call`, in the same state.
    fn is_step(self) -> bool {
        matches!(self, Work::Allocation | Work::Atomic | Work::Call)
    }
}

enum Nap {
    Idle { stops_clock: bool },
    Exhausted,
}

/// The work of a thread since its last progress.
#[derive(Default)]
pub struct Effort {
    spent: u32,
    steps: u64,
    /// The value of `steps` when the thread was last exhausted.
    steps_at_last_nap: Option<u64>,
    atomics: u64,
    check: Option<Check>,
    has_stopped_clock: bool,
    last_nap: Nanoseconds,
    last_idle_nap: Nanoseconds,
}

impl Effort {
    pub fn stops_clock(&self) -> bool {
        self.check.as_ref().is_some_and(|check| check.stops_clock)
    }
}

pub fn note_progress(node: &mut Node) {
    node.running_thread().effort = Effort::default();
    node.activity += 1;
}

pub fn spend(work: Work) {
    match node::with(|node| add_work(node, work)) {
        Some(Nap::Idle { stops_clock }) => nap_while_idle(stops_clock),
        Some(Nap::Exhausted) => nap_when_exhausted(),
        None => {}
    }
}

/// Returns the nap that is due, if one is.
fn add_work(node: &mut Node, work: Work) -> Option<Nap> {
    let thread = node.threads.get_mut(&node.scheduler.running()).expect("the running thread has not ended");
    let effort = &mut thread.effort;
    if let Some(check) = &mut effort.check {
        // A thread that takes turns with another may be helping it to work.
        let is_idle = match work {
            Work::Handoff => false,
            _ if work.is_step() => check.take_step(&node.heap)?,
            _ => return None,
        };
        let stops_clock = check.stops_clock;
        effort.check = None;
        if is_idle {
            return Some(Nap::Idle { stops_clock });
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
    // Programs use readings as ids, so the clock stops only for a thread that has taken very many.
    if work == Work::Poll && !effort.has_stopped_clock {
        effort.has_stopped_clock = true;
        effort.check = Some(Check::new(true));
        node.clocks.read(Clock::Wall);
        return None;
    }
    Some(Nap::Exhausted)
}

fn nap_while_idle(stops_clock: bool) {
    let (nap, activity) = node::with(|node| {
        let last_nap = node.running_thread().effort.last_idle_nap;
        ((2 * last_nap).clamp(NAP_GROWTH_NS, MAX_NAP_NS), node.activity)
    });
    turns::suspend(Event::NextTurn, Timeout::After(nap));
    // The other threads of this turn may do what the loop waits for.
    node::with(|node| node.scheduler.demote());
    turns::give_way();
    node::with(|node| {
        let mut effort = Effort::default();
        if node.activity == activity {
            effort.check = Some(Check::after_nap(stops_clock));
            effort.last_idle_nap = nap;
        }
        node.running_thread().effort = effort;
        // The next reading is new, even if the clock then stops.
        node.clocks.read(Clock::Wall);
    });
}

fn nap_when_exhausted() {
    let (nap, diverges) = node::with(|node| {
        // A channel's receiver spins while its sender is paused in the middle of a send, which is our doing.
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
