//! Captures the stack when a message starts on stdout, so that the simulator can find the line that sent it.

use crate::node::Node;
use crate::stacks::{self, StackId};

pub struct Senders {
    is_enabled: bool,
    /// Whether the latest write to stdout has left its line unfinished.
    is_within_line: bool,
}

impl Senders {
    pub fn new(is_enabled: bool) -> Self {
        Self { is_enabled, is_within_line: false }
    }
}

/// Returns the current stack, if stacks are enabled and this write to stdout begins a line.
pub fn locate_write(node: &mut Node, bytes: &[u8]) -> Option<StackId> {
    let begins_line = !node.senders.is_within_line;
    node.senders.is_within_line = !bytes.ends_with(b"\n");
    (node.senders.is_enabled && begins_line).then(|| stacks::capture(node))
}
