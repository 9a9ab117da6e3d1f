//! Reports which basic blocks the threads execute, when a failed run is replayed. Recording must not affect the run.
//!
//! A block is identified by its hook's return address, as an offset into the executable. `TABLE` has one byte of
//! state per block.

use std::sync::atomic::{AtomicU8, Ordering::Relaxed};
use std::sync::OnceLock;

use crate::edge::images;
use crate::node::{self, Node};
use crate::protocol::Item;
use crate::{channel, stacks};

/// The table has one entry per this many bytes of code. A call instruction is five bytes long, so no two blocks share
/// an entry.
const BYTES_PER_ENTRY: usize = 4;

/// A block is listed at most this often between two flushes, so that a long loop stays cheap.
const MAX_VISITS: u8 = 32;
/// The simulator has not been asked about the block yet.
const UNKNOWN: u8 = 0;
/// The block contains user code. Its entry is this value plus its number of visits since the last flush.
const UNVISITED: u8 = 1;
/// The block contains no user code. For example, it belongs to a dependency's generic function.
const NOT_USER_CODE: u8 = u8::MAX;

static TABLE: OnceLock<Vec<AtomicU8>> = OnceLock::new();

pub fn turn_on() {
    let length = images::executable().size() / BYTES_PER_ENTRY;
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
            entry.store(if ask_if_user_code(node, offset) { UNVISITED } else { NOT_USER_CODE }, Relaxed);
        }
        if entry.load(Relaxed) != NOT_USER_CODE {
            entry.fetch_add(1, Relaxed);
            node.blocks.push(offset);
        }
    });
}

/// Reports the blocks recorded since the last call. Call this before any effect that changes the current thread or
/// message, because the simulator attributes blocks by the effects that precede them.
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

/// Reports the stack of a thread that is about to block or be paused. This may happen in the middle of a basic block.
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
