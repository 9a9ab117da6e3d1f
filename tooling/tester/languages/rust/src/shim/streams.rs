//! The standard streams. Input comes with a turn, and output goes with its reply.

use std::collections::VecDeque;
use std::io::Read;

use crate::clocks::Timeout;
use crate::node::{self, Node};
use crate::pauses::{self, Site};
use crate::protocol::Item;
use crate::scheduler::Event;
use crate::{channel, polling, recording, senders, turns};

/// More are sent ahead, so that the simulator can end a loop that prints for ever.
const MAX_UNSENT_BYTES: usize = 1 << 18;

pub type Stdin = VecDeque<u8>;

/// Waits for input. As under Maelstrom, stdin never ends.
pub fn read_stdin(buffer: &mut [u8]) -> usize {
    while !buffer.is_empty() && node::with(|node| node.stdin.is_empty()) {
        turns::wait(Event::Input, Timeout::Never);
    }
    node::with(|node| {
        polling::note_progress(node);
        recording::flush(node);
        node.effects.add("read", &[]);
        // A queue that wraps around would yield only its first part.
        node.stdin.make_contiguous();
        node.stdin.read(buffer).expect("reading from memory cannot fail")
    })
}

pub fn write_stdout(bytes: &[u8]) {
    node::with(|node| {
        recording::flush(node);
        match senders::locate_write(node, bytes) {
            Some(stack) => node.effects.add("out", &[Item::Bytes(bytes), Item::Number(stack)]),
            None => node.effects.add("out", &[Item::Bytes(bytes)]),
        }
        polling::note_progress(node);
    });
    finish_write(bytes);
}

pub fn write_stderr(bytes: &[u8]) {
    node::with(|node| node.effects.add_stderr(bytes));
    finish_write(bytes);
}

fn finish_write(bytes: &[u8]) {
    node::with(send_ahead);
    if bytes.ends_with(b"\n") {
        pauses::pass_site(Site::Call);
    }
}

fn send_ahead(node: &mut Node) {
    if node.effects.count_bytes() > MAX_UNSENT_BYTES {
        node.effects.add("more", &[]);
        node.reply(None);
        channel::receive();
    }
}
