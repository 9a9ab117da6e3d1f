//! Captures the running thread's stack, as offsets in the executable. The fork server turns them into source lines.

use std::collections::BTreeMap;

use crate::edge::{images, unwind};
use crate::node::Node;
use crate::protocol::Item;

const MAX_FRAMES: usize = 100;

/// Names a stack in effects. The first has the number 1.
pub type StackId = i64;

/// The stacks that the simulator already knows.
#[derive(Default)]
pub struct Stacks {
    ids: BTreeMap<Vec<usize>, StackId>,
}

/// Returns the id of the current stack. The first time that a stack occurs, reports it as `stack ID OFFSETS`, with
/// the return addresses innermost first.
pub fn capture(node: &mut Node) -> StackId {
    let executable = images::executable();
    let mut offsets = Vec::new();
    unwind::walk(&mut |address| {
        if executable.contains(address) {
            offsets.push(address - executable.base);
        }
        offsets.len() < MAX_FRAMES
    });
    let next_id = node.stacks.ids.len() as StackId + 1;
    *node.stacks.ids.entry(offsets).or_insert_with_key(|offsets| {
        node.effects.add("stack", &[Item::Number(next_id), Item::Offsets(offsets)]);
        next_id
    })
}

/// Whether the program's own code has called the shim, as opposed to libc or another library.
pub fn is_called_by_executable() -> bool {
    unwind::find_caller().is_some_and(|caller| images::executable().contains(caller.address))
}
