//! The process that the simulator starts. It stops before the program's `main`, and forks the nodes.

use std::ffi::OsStr;
use std::fs::{self, File};
use std::os::fd::AsRawFd;
use std::os::unix::ffi::OsStrExt;
use std::path::Path;

use crate::affinity;
use crate::channel::{self, REQUESTS_FD};
use crate::edge::{kernel, process, symbols};
use crate::protocol::{Effects, Identity, Item, Request};

/// Answers the simulator's requests. Returns only in a forked node.
pub fn serve() -> Identity {
    loop {
        let (request, payload) = channel::receive();
        match request {
            Request::Start => {
                if !fork() {
                    kernel::exit();
                }
                process::reap_children_automatically();
            }
            Request::Fork(identity) => {
                let requests = Path::new(OsStr::from_bytes(&payload));
                process::create_fifo(requests).expect("the keeper's folder is writable");
                if fork() {
                    read_requests_from(requests);
                    return identity;
                }
            }
            // All nodes run the same executable, so one server can resolve their offsets, and read the debug
            // information once.
            Request::Describe(offset) => reply("symbols", Item::Bytes(symbols::describe(offset).as_bytes())),
            Request::Place(placement) => {
                affinity::apply(&placement);
                channel::send(&Effects::default().take_reply(0, None));
            }
            _ => panic!("the fork server has got a request for a node"),
        }
    }
}

/// Returns true in the child.
fn fork() -> bool {
    let pid = process::fork().expect("the machine has room for another process");
    if pid != 0 {
        reply("forked", Item::Number(pid.into()));
    }
    pid == 0
}

fn reply(kind: &str, item: Item) {
    let mut effects = Effects::default();
    effects.add(kind, &[item]);
    channel::send(&effects.take_reply(0, None));
}

fn read_requests_from(fifo: &Path) {
    // The FIFO is gone if the simulator has ended meanwhile.
    let Ok(file) = File::open(fifo) else { kernel::exit() };
    kernel::duplicate(file.as_raw_fd(), REQUESTS_FD).expect("both descriptors are open");
    // Ignore a failure, because the FIFO's folder is deleted when the simulator exits.
    let _ = fs::remove_file(fifo);
}
