//! At the end of a run, tells the simulator where threads wait. A thread can walk only its own stack, so each is woken
//! for that. None returns to the program.

use crate::node::Node;
use crate::protocol::Item;
use crate::scheduler::Wait;
use crate::stacks;

/// Wakes the threads that would wait for ever.
pub fn begin(node: &mut Node) {
    let blocked: Vec<_> = node.scheduler.list_waits().filter(|(_, wait)| wait.deadline.is_none()).collect();
    for (thread, _) in blocked {
        node.scheduler.wake(thread);
    }
}

/// Called by each thread that `begin` has woken.
pub fn report_wait(node: &mut Node, wait: Wait) {
    let stack = stacks::capture(node);
    let age = node.clocks.now() - wait.since;
    node.effects.add("blocked", &[Item::Number(stack), Item::Number(age)]);
}

/// Called once all of them have reported.
pub fn finish(node: &mut Node) {
    node.effects.add("inspected", &[]);
}
