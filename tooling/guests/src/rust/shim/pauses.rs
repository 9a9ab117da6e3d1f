//! Preempts threads. A *site* is a place where a thread may lose the processor. The simulator plans at most one pause
//! for a turn, by a number of steps, and the thread that takes the last step sleeps while other messages arrive.

use crate::clocks::{Timeout, NS_PER_MS};
use crate::protocol::{Item, PlannedPause};
use crate::scheduler::Event;
use crate::{node, stacks, turns};

#[derive(Clone, Copy, PartialEq)]
pub enum Site {
    /// After the thread has woken or started another, or has written a line.
    Call,
    Allocation,
    /// After a `Mutex` is locked, and before it is unlocked. The same goes for the write lock of an `RwLock`.
    Lock,
}

/// A turn has far more allocations than other sites, so a plan counts the sites of one kind only. Threads share most
/// of their data under locks, so those get half of the plans.
const KINDS: [Site; 4] = [Site::Lock, Site::Call, Site::Lock, Site::Allocation];

struct Plan {
    site: Site,
    steps_left: usize,
    duration_ms: i64,
}

#[derive(Default)]
pub struct Pauses {
    plan: Option<Plan>,
}

impl Pauses {
    pub fn plan(&mut self, pause: Option<PlannedPause>) {
        self.plan = pause.map(|PlannedPause { steps, duration_ms }| Plan {
            site: KINDS[steps % KINDS.len()],
            steps_left: steps / KINDS.len(),
            duration_ms,
        });
    }

    /// Returns the length of the pause in milliseconds, if it is due at this site.
    fn take_step(&mut self, site: Site) -> Option<i64> {
        let plan = self.plan.as_mut().filter(|plan| plan.site == site)?;
        if plan.steps_left > 0 {
            plan.steps_left -= 1;
            return None;
        }
        // If libc is the caller, it may hold a lock of its own, for which the next thread would really wait.
        if !stacks::is_called_by_executable() {
            return None;
        }
        self.plan.take().map(|plan| plan.duration_ms)
    }
}

pub fn pass_site(site: Site) {
    // Nothing could overtake a program's only thread.
    let due = node::with(|node| if node.threads.len() > 1 { node.pauses.take_step(site) } else { None });
    if let Some(duration_ms) = due {
        pause(duration_ms);
    } else if site == Site::Call && node::with(|node| node.scheduler.draw_switch()) {
        turns::give_way();
    }
}

fn pause(duration_ms: i64) {
    node::with(|node| node.effects.add("pause", &[Item::Number(duration_ms)]));
    turns::suspend(Event::Deadline, Timeout::After(duration_ms * NS_PER_MS));
    node::with(|node| {
        // No site lies between two critical sections. So a thread that has waited for this one's lock must get it as
        // soon as it is released, and go on from there.
        node.scheduler.demote();
        let stack = stacks::capture(node);
        node.effects.add("resume", &[Item::Number(stack)]);
    });
}
