//! Switches between threads, and between the node and the simulator.
//!
//! Only the thread that holds the baton runs (see `baton.rs`). When it must wait, it passes the baton to a ready
//! thread. If none is ready, it ends the node's *turn*: it replies to the simulator, and blocks until the simulator
//! starts the next turn.

use std::sync::Arc;

use crate::baton::Baton;
use crate::clocks::{Nanoseconds, Timeout, NS_PER_MS};
use crate::node::{self, Node, Thread};
use crate::polling::{self, Work};
use crate::protocol::{Item, Request, Turn};
use crate::scheduler::{Event, ThreadId, Wait};
use crate::{channel, inspection, recording};

/// A turn's scheduling seed depends on its start time, rounded down to this period. We round because clock reads
/// shift the start time slightly.
const CHOICE_PERIOD_NS: Nanoseconds = 100_000;

/// tokio rounds its timeouts up by as much as this, and fires all due timers whenever it wakes. So a timer may fire
/// in a turn that starts this long before the thread's deadline.
const TIMER_PRECISION_NS: Nanoseconds = NS_PER_MS;

#[derive(PartialEq)]
pub enum WaitResult {
    Woken,
    TimedOut,
}

/// Blocks at the program's request. Unlike `suspend`, this also updates the recording and the busy-loop detection.
pub fn wait(event: Event, timeout: Timeout) -> WaitResult {
    if node::with(|node| node.clocks.has_expired(timeout)) {
        polling::spend(Work::Poll);
        return WaitResult::TimedOut;
    }
    node::with(recording::note_stop);
    let turn = node::with(|node| node.turn_count);
    let result = suspend(event, timeout);
    node::with(|node| {
        if node.turn_count != turn {
            polling::note_progress(node);
        }
    });
    polling::spend(Work::Handoff);
    result
}

/// Blocks the running thread until the event occurs or the timeout expires.
pub fn suspend(event: Event, timeout: Timeout) -> WaitResult {
    let wait = node::with(|node| {
        let wait = Wait { event, deadline: node.clocks.to_deadline(timeout) };
        node.running_thread().has_timed_out = false;
        node.scheduler.suspend(wait);
        wait
    });
    switch();
    while node::with(|node| node.is_inspected) {
        node::with(|node| inspection::report_wait(node, wait));
        switch();
    }
    if node::with(|node| node.running_thread().has_timed_out) {
        WaitResult::TimedOut
    } else {
        WaitResult::Woken
    }
}

/// Wakes up to `limit` threads, and returns their number.
pub fn wake(event: Event, limit: usize) -> usize {
    node::with(|node| std::iter::from_fn(|| node.scheduler.wake_one(event)).take(limit).count())
}

/// Lets the scheduler choose again among the running thread and the ready ones.
pub fn give_way() {
    node::with(|node| node.scheduler.add_ready(node.scheduler.running()));
    switch();
}

/// Runs all other ready threads first, because the caller may be spinning until one of them acts.
pub fn yield_to_others() {
    polling::spend(Work::Poll);
    node::with(|node| node.scheduler.demote());
    give_way();
}

/// Registers a thread that libc has created, and that waits for this baton.
pub fn add_thread(handle: usize, baton: Arc<Baton>) {
    node::with(|node| {
        node.last_thread += 1;
        let thread = node.last_thread;
        node.threads.insert(thread, Thread { baton, handle, ..Thread::default() });
        node.scheduler.add_ready(thread);
        recording::note(node, "started", &[Item::Number(thread.into())]);
    });
}

/// Waits until the thread with this handle has ended.
pub fn join_thread(handle: usize) {
    let found = node::with(|node| node.threads.iter().find(|(_, thread)| thread.handle == handle).map(|(&id, _)| id));
    if let Some(thread) = found {
        wait(Event::EndOf(thread), Timeout::Never);
    }
}

/// Removes the running thread, and passes the baton to another.
pub fn end_thread() {
    let next = node::with(|node| {
        let thread = node.scheduler.running();
        node.threads.remove(&thread);
        node.scheduler.wake_all(Event::EndOf(thread));
        let next = choose_next(node);
        Arc::clone(&node.threads[&next].baton)
    });
    next.give();
}

/// Runs other threads until the scheduler chooses this one again.
fn switch() {
    let batons = node::with(|node| {
        let current = node.scheduler.running();
        let next = choose_next(node);
        let find_baton = |thread| Arc::clone(&node.threads[&thread].baton);
        (next != current).then(|| (find_baton(current), find_baton(next)))
    });
    if let Some((own, next)) = batons {
        next.give();
        own.take();
    }
}

fn choose_next(node: &mut Node) -> ThreadId {
    recording::flush(node);
    loop {
        if let Some(thread) = node.scheduler.choose() {
            node.effects.add("ran", &[Item::Number(thread.into())]);
            return thread;
        }
        if node.is_inspected {
            inspection::finish(node);
        }
        node.reply(node.scheduler.find_next_deadline());
        await_turn(node);
    }
}

pub fn await_turn(node: &mut Node) {
    match channel::receive() {
        (Request::Turn(turn), input) => begin_turn(node, turn, &input),
        (Request::Inspect(now), _) => {
            node.clocks.advance_to(now);
            node.is_inspected = true;
            inspection::begin(node);
        }
        _ => panic!("a node has got a request that begins no turn"),
    }
}

fn begin_turn(node: &mut Node, turn: Turn, input: &[u8]) {
    node.turn_count += 1;
    node.clocks.advance_to(turn.now);
    node.clocks.set_wall_offset(turn.wall_time - turn.now);
    node.pauses.plan(turn.pause, turn.now);
    if recording::is_on() && node.scheduler.has_timer_by(node.clocks.now() + TIMER_PRECISION_NS) {
        recording::note(node, "timer", &[]);
    }
    // Reseed in every turn, so that a turn keeps its thread order when the shrinker removes earlier turns.
    node.scheduler.begin_turn(node.identity.seed ^ (turn.now / CHOICE_PERIOD_NS) as u64);
    while let Some(id) = node.scheduler.wake_overdue(node.clocks.now()) {
        node.threads.get_mut(&id).expect("a waiting thread has not ended").has_timed_out = true;
    }
    if !input.is_empty() {
        node.stdin.extend(input);
        node.scheduler.wake_all(Event::Input);
    }
    node.scheduler.wake_all(Event::NextTurn);
}
