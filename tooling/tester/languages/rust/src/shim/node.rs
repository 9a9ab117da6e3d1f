//! All state of a node. Only the thread that holds the baton uses it.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use crate::baton::Baton;
use crate::channel;
use crate::clocks::{Clocks, Nanoseconds};
use crate::edge::kernel;
use crate::heap::Heap;
use crate::pauses::Pauses;
use crate::polling::Effort;
use crate::protocol::{Effects, Identity, Item};
use crate::random::Random;
use crate::recording;
use crate::scheduler::{Scheduler, ThreadId, MAIN_THREAD};
use crate::senders::Senders;
use crate::settings::Settings;
use crate::stacks::Stacks;
use crate::streams::Stdin;

/// The baton already excludes other threads, so nobody ever waits for this lock.
static NODE: Mutex<Option<Node>> = Mutex::new(None);

#[derive(Default)]
pub struct Thread {
    pub baton: Arc<Baton>,
    /// Its `pthread_t`.
    pub handle: usize,
    /// Whether the thread's latest wait timed out.
    pub has_timed_out: bool,
    pub effort: Effort,
}

pub struct Node {
    pub identity: Identity,
    /// The threads that have not ended.
    pub threads: BTreeMap<ThreadId, Thread>,
    pub last_thread: ThreadId,
    pub scheduler: Scheduler,
    pub turn_count: u64,
    /// Incremented whenever a thread does something that an idle thread may be waiting for. See `polling.rs`.
    pub activity: u64,
    /// Whether any thread has ever exceeded `FREE_ATOMICS` in `polling.rs`.
    pub has_spun: bool,
    /// Whether the run is over, and threads are woken only to report where they are blocked. See `inspection.rs`.
    pub is_inspected: bool,
    pub clocks: Clocks,
    pub has_read_wall_clock: bool,
    /// The source of the program's random bytes.
    pub entropy: Random,
    pub heap: Heap,
    pub stdin: Stdin,
    pub pauses: Pauses,
    pub effects: Effects,
    pub stacks: Stacks,
    pub senders: Senders,
    /// In a recording, the basic blocks that have not been reported yet.
    pub blocks: Vec<usize>,
}

impl Node {
    pub fn running_thread(&mut self) -> &mut Thread {
        self.threads.get_mut(&self.scheduler.running()).expect("the running thread has not ended")
    }

    pub fn reply(&mut self, wake_at: Option<Nanoseconds>) {
        channel::send(&self.effects.take_reply(self.clocks.now(), wake_at));
    }

    /// Ends the process with a last effect.
    pub fn finish(&mut self, kind: &str, items: &[Item]) -> ! {
        recording::flush(self);
        self.effects.add(kind, items);
        self.reply(None);
        kernel::exit()
    }
}

pub fn create(identity: Identity, settings: &Settings) {
    let node = Node {
        entropy: Random::new(!identity.seed),
        heap: Heap::new(identity.seed),
        identity,
        threads: BTreeMap::from([(MAIN_THREAD, Thread::default())]),
        last_thread: MAIN_THREAD,
        scheduler: Scheduler::new(),
        turn_count: 0,
        activity: 0,
        has_spun: false,
        is_inspected: false,
        clocks: Clocks::default(),
        has_read_wall_clock: false,
        stdin: Stdin::default(),
        pauses: Pauses::default(),
        effects: Effects::default(),
        stacks: Stacks::default(),
        senders: Senders::new(settings.notes_senders),
        blocks: Vec::new(),
    };
    *NODE.lock().expect("a panic ends the process") = Some(node);
}

/// Calls `action` with the node's state. `action` must not call `with` again, or switch threads.
pub fn with<T>(action: impl FnOnce(&mut Node) -> T) -> T {
    let mut node = NODE.try_lock().expect("only one thread runs");
    action(node.as_mut().expect("the process is a node"))
}
