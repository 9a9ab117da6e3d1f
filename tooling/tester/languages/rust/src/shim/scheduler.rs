//! Tracks which threads are ready, and what the others wait for. This module only chooses the next thread. `turns.rs`
//! performs the switch.

use std::collections::BTreeMap;

use crate::clocks::Nanoseconds;
use crate::random::Random;

/// Threads are numbered in the order of their creation.
pub type ThreadId = u32;

pub const MAIN_THREAD: ThreadId = 0;

/// The event that ends a wait, unless its deadline comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Event {
    /// Only the deadline ends this wait.
    Deadline,
    NextTurn,
    Input,
    /// A write to one of the process's own descriptors, such as the eventfd that wakes tokio.
    Descriptors,
    /// A wake of the futex at this address.
    Futex(usize),
    EndOf(ThreadId),
}

#[derive(Clone, Copy)]
pub struct Wait {
    pub event: Event,
    pub deadline: Option<Nanoseconds>,
}

/// Orders the waits by when they began.
type Ticket = u64;

/// Invariant: a thread is running, or in `ready`, or in `waits`. Each wait is also in `queues`, and is in `timers` if
/// it has a deadline.
pub struct Scheduler {
    running: ThreadId,
    ready: Vec<ThreadId>,
    waits: BTreeMap<ThreadId, (Wait, Ticket)>,
    queues: BTreeMap<(Event, Ticket), ThreadId>,
    timers: BTreeMap<(Nanoseconds, Ticket), ThreadId>,
    next_ticket: Ticket,
    choices: Random,
    /// This thread runs only while no other is ready.
    demoted: Option<ThreadId>,
}

impl Scheduler {
    pub fn new() -> Self {
        Self {
            running: MAIN_THREAD,
            ready: Vec::new(),
            waits: BTreeMap::new(),
            queues: BTreeMap::new(),
            timers: BTreeMap::new(),
            next_ticket: 0,
            choices: Random::new(0),
            demoted: None,
        }
    }

    pub fn running(&self) -> ThreadId {
        self.running
    }

    pub fn begin_turn(&mut self, seed: u64) {
        self.choices = Random::new(seed);
        self.demoted = None;
    }

    /// Gives the running thread the lowest priority, until the turn ends or another thread is demoted.
    pub fn demote(&mut self) {
        self.demoted = Some(self.running);
    }

    pub fn add_ready(&mut self, thread: ThreadId) {
        self.ready.push(thread);
    }

    /// Decides at random whether to offer a thread switch now. The chance is one half, or certain for a demoted
    /// thread.
    pub fn draw_switch(&mut self) -> bool {
        !self.ready.is_empty() && (self.demoted == Some(self.running) || self.choices.draw_below(2) == 0)
    }

    /// Makes one of the ready threads the running one.
    pub fn choose(&mut self) -> Option<ThreadId> {
        if self.ready.is_empty() {
            return None;
        }
        let mut index = self.choices.draw_below(self.ready.len());
        if self.demoted == Some(self.ready[index]) {
            index = (index + 1) % self.ready.len();
        }
        self.running = self.ready.swap_remove(index);
        Some(self.running)
    }

    /// Makes the running thread wait.
    pub fn suspend(&mut self, wait: Wait) {
        let ticket = self.next_ticket;
        self.next_ticket += 1;
        self.waits.insert(self.running, (wait, ticket));
        self.queues.insert((wait.event, ticket), self.running);
        if let Some(deadline) = wait.deadline {
            self.timers.insert((deadline, ticket), self.running);
        }
    }

    /// Wakes the thread that has waited longest for the event.
    pub fn wake_one(&mut self, event: Event) -> Option<ThreadId> {
        let (_, &thread) = self.queues.range((event, 0)..=(event, Ticket::MAX)).next()?;
        self.wake(thread);
        Some(thread)
    }

    pub fn wake_all(&mut self, event: Event) {
        while self.wake_one(event).is_some() {}
    }

    /// Wakes the thread with the earliest deadline, if that has come.
    pub fn wake_overdue(&mut self, now: Nanoseconds) -> Option<ThreadId> {
        let (_, &thread) = self.timers.range(..=(now, Ticket::MAX)).next()?;
        self.wake(thread);
        Some(thread)
    }

    pub fn wake(&mut self, thread: ThreadId) {
        let Some((wait, ticket)) = self.waits.remove(&thread) else { return };
        self.queues.remove(&(wait.event, ticket));
        if let Some(deadline) = wait.deadline {
            self.timers.remove(&(deadline, ticket));
        }
        self.ready.push(thread);
    }

    pub fn find_next_deadline(&self) -> Option<Nanoseconds> {
        self.timers.keys().next().map(|&(deadline, _)| deadline)
    }

    /// Whether any wait has a deadline at or before `time`. Ignores the naps of `polling.rs`.
    pub fn has_timer_by(&self, time: Nanoseconds) -> bool {
        self.timers.range(..=(time, Ticket::MAX)).any(|(_, thread)| self.waits[thread].0.event != Event::NextTurn)
    }

    pub fn list_waits(&self) -> impl Iterator<Item = (ThreadId, Wait)> + '_ {
        self.waits.iter().map(|(&thread, &(wait, _))| (thread, wait))
    }
}
