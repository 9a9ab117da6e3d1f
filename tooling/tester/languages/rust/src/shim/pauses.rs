//! Preempts threads, to expose race conditions.
//!
//! A *site* is a place where a thread may be preempted. For each turn, the simulator may plan one pause, after a
//! given number of sites (`steps`). The thread that reaches that site sleeps, while the node handles other messages.

use crate::clocks::{Nanoseconds, Timeout, NS_PER_MS};
use crate::polling::Effort;
use crate::protocol::{Item, PlannedPause};
use crate::random::Random;
use crate::scheduler::{Event, ThreadId};
use crate::{node, recording, stacks, turns};

#[derive(Clone, Copy, PartialEq)]
pub enum Site {
    /// After the thread has woken or started another, or has written a line.
    Call,
    Allocation,
    /// Before an atomic operation in the user's crates. This covers locks, which inline their atomic operations.
    Atomic,
}

/// A plan counts only one kind of site, because the kinds differ widely in frequency. Out of this many plans, one
/// counts calls and one counts allocations. The rest count atomic operations, through which threads share data.
const PLAN_CHOICES: usize = 12;

/// The simulator favours early sites, but a reader and a dispatcher may pass dozens before a handler starts. So we
/// assign a turn's threads round-robin to this many *lanes*, and a plan counts the atomic operations of only one
/// lane.
const LANE_COUNT: usize = 3;

/// The approximate ratio of atomic sites to call sites in a turn.
const ATOMICS_PER_CALL: usize = 4;

struct Plan {
    site: Site,
    lane: usize,
    steps_left: usize,
    duration_ms: i64,
}

#[derive(Default)]
pub struct Pauses {
    plan: Option<Plan>,
    /// The threads of this turn, in the order of their first atomic operations.
    threads: Vec<ThreadId>,
    is_pausing: bool,
}

impl Pauses {
    pub fn plan(&mut self, pause: Option<PlannedPause>, now: Nanoseconds) {
        self.threads.clear();
        self.plan = pause.map(|PlannedPause { steps, duration_ms }| {
            let mut random = Random::new(now as u64 + steps as u64);
            let (site, steps_left) = match random.draw_below(PLAN_CHOICES) {
                0 => (Site::Call, steps / ATOMICS_PER_CALL),
                1 => (Site::Allocation, steps),
                _ => (Site::Atomic, steps),
            };
            Plan { site, lane: random.draw_below(LANE_COUNT), steps_left, duration_ms }
        });
    }

    pub fn is_pausing(&self) -> bool {
        self.is_pausing
    }

    /// Returns the length of the pause in milliseconds, if it is due at this site.
    fn take_step(&mut self, site: Site, thread: ThreadId) -> Option<i64> {
        let plan = self.plan.as_mut().filter(|plan| plan.site == site)?;
        if site == Site::Atomic && find_lane(&mut self.threads, thread) != plan.lane {
            return None;
        }
        if plan.steps_left > 0 {
            plan.steps_left -= 1;
            return None;
        }
        // Do not pause inside libc. It may hold an internal lock, on which the next thread would block for real.
        if !stacks::is_called_by_executable() {
            return None;
        }
        self.plan.take().map(|plan| plan.duration_ms)
    }
}

fn find_lane(threads: &mut Vec<ThreadId>, thread: ThreadId) -> usize {
    let index = threads.iter().position(|&known| known == thread).unwrap_or_else(|| {
        threads.push(thread);
        threads.len() - 1
    });
    index % LANE_COUNT
}

/// Called at each site. Pauses the thread if the plan says so. At a call site, may otherwise switch threads.
pub fn pass_site(site: Site) {
    let due = node::with(|node| {
        // Do not pause a program's only thread, because no other could run meanwhile.
        if node.threads.len() == 1 {
            return None;
        }
        node.pauses.take_step(site, node.scheduler.running())
    });
    if let Some(duration_ms) = due {
        pause(duration_ms);
    } else if site == Site::Call && node::with(|node| node.scheduler.draw_switch()) {
        turns::give_way();
    }
}

fn pause(duration_ms: i64) {
    node::with(|node| {
        recording::note_stop(node);
        node.effects.add("pause", &[Item::Number(duration_ms)]);
        node.pauses.is_pausing = true;
    });
    turns::suspend(Event::Deadline, Timeout::After(duration_ms * NS_PER_MS));
    node::with(|node| {
        node.pauses.is_pausing = false;
        // Reset every thread's effort, because the others may have busy-waited for this one.
        for thread in node.threads.values_mut() {
            thread.effort = Effort::default();
        }
        node.activity += 1;
        // Lower this thread's priority, so that a thread waiting for its lock gets the lock as soon as it is
        // released.
        node.scheduler.demote();
        let stack = stacks::capture(node);
        node.effects.add("resume", &[Item::Number(stack)]);
    });
}
