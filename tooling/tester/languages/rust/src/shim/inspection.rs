//! At the end of a run, reports where each thread is blocked.
//!
//! A thread can only walk its own stack, so we wake each one to report. The threads never return to the program's
//! code.

use crate::node::Node;
use crate::protocol::Item;
use crate::scheduler::Wait;
use crate::stacks;

/// Wakes all threads. That includes those with a timeout, because the others may be waiting for such a thread.
pub fn begin(node: &mut Node) {
    node.effects.add("inspecting", &[]);
    let waiting: Vec<_> = node.scheduler.list_waits().map(|(thread, _)| thread).collect();
    for thread in waiting {
        node.scheduler.wake(thread);
    }
}

/// Called by each thread that `begin` has woken.
pub fn report_wait(node: &mut Node, wait: Wait) {
    let stack = stacks::capture(node);
    let has_deadline = i64::from(wait.deadline.is_some());
    node.effects.add("blocked", &[stack, has_deadline].map(Item::Number));
}

/// Called once all of them have reported.
pub fn finish(node: &mut Node) {
    node.effects.add("inspected", &[]);
}
