//! In the repeat of a failure, tells the simulator which basic blocks the threads execute. Nothing here affects the run.
//!
//! A block is named by the offset in the executable to which its hook returns.

use std::sync::atomic::{AtomicU8, Ordering::Relaxed};
use std::sync::OnceLock;

use crate::edge::images;
use crate::node::{self, Node};
use crate::protocol::Item;
use crate::{channel, stacks};

/// A call has five bytes, so no two blocks share an entry of the table.
const BYTES_PER_ENTRY: usize = 4;

/// A block is listed at most this often between two flushes, so that a long loop stays cheap.
const MAX_VISITS: u8 = 32;
/// The simulator has not been asked about the block yet.
const UNKNOWN: u8 = 0;
/// The entry of a block with a line of the user's is this, plus its visits since the last flush.
const UNVISITED: u8 = 1;
/// The block has no line of the user's, as in a generic function of a dependency.
const FOREIGN: u8 = u8::MAX;

static TABLE: OnceLock<Vec<AtomicU8>> = OnceLock::new();

pub fn turn_on() {
    let length = images::executable().measure() / BYTES_PER_ENTRY;
    TABLE.get_or_init(|| (0..length).map(|_| AtomicU8::new(UNKNOWN)).collect());
}

pub fn is_on() -> bool {
    TABLE.get().is_some()
}

pub fn wants_block(offset: usize) -> bool {
    find_entry(offset).is_some_and(|entry| entry.load(Relaxed) < UNVISITED + MAX_VISITS)
}

pub fn add_block(offset: usize) {
    let Some(entry) = find_entry(offset) else { return };
    node::with(|node| {
        if entry.load(Relaxed) == UNKNOWN {
            entry.store(if ask_if_user_code(node, offset) { UNVISITED } else { FOREIGN }, Relaxed);
        }
        if entry.load(Relaxed) != FOREIGN {
            entry.fetch_add(1, Relaxed);
            node.blocks.push(offset);
        }
    });
}

/// Reports the blocks since the last call. It must precede each effect by which the simulator tells whose they are.
pub fn flush(node: &mut Node) {
    if node.blocks.is_empty() {
        return;
    }
    node.effects.add("blocks", &[Item::Offsets(&node.blocks)]);
    for entry in node.blocks.drain(..).filter_map(find_entry) {
        entry.store(UNVISITED, Relaxed);
    }
}

/// Adds an effect that only a recording needs.
pub fn note(node: &mut Node, kind: &str, items: &[Item]) {
    if is_on() {
        flush(node);
        node.effects.add(kind, items);
    }
}

/// Tells where the running thread is about to stop. That may be in the middle of a block.
pub fn note_stop(node: &mut Node) {
    if is_on() {
        let stack = stacks::capture(node);
        note(node, "stops", &[Item::Number(stack)]);
    }
}

fn find_entry(offset: usize) -> Option<&'static AtomicU8> {
    TABLE.get()?.get(offset / BYTES_PER_ENTRY)
}

fn ask_if_user_code(node: &mut Node, offset: usize) -> bool {
    node.effects.add("ask", &[Item::Number(offset as i64)]);
    node.reply(None);
    channel::receive().1 == [1]
}
