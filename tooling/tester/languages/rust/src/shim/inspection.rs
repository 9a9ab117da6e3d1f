//! At the end of a run, tells the simulator where threads wait. A thread can walk only its own stack, so each is woken
//! for that. None returns to the program.

use crate::node::Node;
use crate::protocol::Item;
use crate::scheduler::Wait;
use crate::stacks;

/// Wakes all threads. One with a timeout may be what the others are waiting for.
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
