//! Emulates the standard streams. Input arrives at the start of a turn, and output is sent with the turn's reply.

use std::collections::VecDeque;
use std::io::Read;

use crate::clocks::Timeout;
use crate::node::{self, Node};
use crate::pauses::{self, Site};
use crate::protocol::Item;
use crate::scheduler::Event;
use crate::{channel, polling, recording, senders, turns};

/// Once this much output is pending, we send it in mid-turn, so that the simulator can stop an endless printing loop.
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
        // `VecDeque::read` would return only the first part of a queue that wraps around.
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
    node::with(flush_if_large);
    if bytes.ends_with(b"\n") {
        pauses::pass_site(Site::Call);
    }
}

fn flush_if_large(node: &mut Node) {
    if node.effects.count_bytes() > MAX_UNSENT_BYTES {
        node.effects.add("more", &[]);
        node.reply(None);
        channel::receive();
    }
}
