//! Emulates the system calls that read a clock or sleep.

use super::kernel::Outcome;
use crate::clocks::{Clock, Nanoseconds, Timeout, NS_PER_SECOND};
use crate::polling::{self, Work};
use crate::scheduler::Event;
use crate::{node, turns, unsupported};

const CLOCK_REALTIME: i32 = 0;
const CLOCK_MONOTONIC: i32 = 1;
const CLOCK_MONOTONIC_RAW: i32 = 4;
const CLOCK_REALTIME_COARSE: i32 = 5;
const CLOCK_MONOTONIC_COARSE: i32 = 6;
const CLOCK_BOOTTIME: i32 = 7;
const TIMER_ABSTIME: i32 = 1;

#[repr(C)]
pub struct Timespec {
    seconds: i64,
    nanoseconds: i64,
}

impl Timespec {
    pub fn to_nanoseconds(&self) -> Nanoseconds {
        self.seconds.saturating_mul(NS_PER_SECOND).saturating_add(self.nanoseconds)
    }
}

#[repr(C)]
pub struct Timeval {
    pub seconds: i64,
    pub microseconds: i64,
}

pub fn clock_gettime(id: i32, result: Option<&mut Timespec>) -> Outcome {
    let reading = read(find_clock(id));
    if let Some(result) = result {
        result.seconds = reading / NS_PER_SECOND;
        result.nanoseconds = reading % NS_PER_SECOND;
    }
    Ok(0)
}

pub fn gettimeofday(result: Option<&mut Timeval>) -> Outcome {
    let reading = read(Clock::Wall);
    if let Some(result) = result {
        result.seconds = reading / NS_PER_SECOND;
        result.microseconds = reading % NS_PER_SECOND / 1_000;
    }
    Ok(0)
}

pub fn time(result: Option<&mut i64>) -> Outcome {
    let seconds = read(Clock::Wall) / NS_PER_SECOND;
    if let Some(result) = result {
        *result = seconds;
    }
    Ok(seconds as usize)
}

pub fn clock_nanosleep(id: i32, flags: i32, time: &Timespec) -> Outcome {
    if flags & TIMER_ABSTIME == 0 {
        sleep(Timeout::After(time.to_nanoseconds()))
    } else {
        sleep(Timeout::At(find_clock(id), time.to_nanoseconds()))
    }
}

pub fn sleep(timeout: Timeout) -> Outcome {
    turns::wait(Event::Deadline, timeout);
    Ok(0)
}

fn read(clock: Clock) -> Nanoseconds {
    polling::spend(Work::Poll);
    node::with(|node| {
        if matches!(clock, Clock::Wall) && !node.has_read_wall_clock {
            node.has_read_wall_clock = true;
            node.effects.add("wall", &[]);
        }
        // `polling.rs` may freeze the monotonic clock. We never freeze the wall clock, because programs use it for
        // ids.
        let is_frozen = matches!(clock, Clock::Monotonic) && node.running_thread().effort.freezes_clock();
        if is_frozen {
            node.clocks.peek(clock)
        } else {
            node.clocks.read(clock)
        }
    })
}

fn find_clock(id: i32) -> Clock {
    match id {
        CLOCK_REALTIME | CLOCK_REALTIME_COARSE => Clock::Wall,
        CLOCK_MONOTONIC | CLOCK_MONOTONIC_RAW | CLOCK_MONOTONIC_COARSE | CLOCK_BOOTTIME => Clock::Monotonic,
        _ => unsupported::give_up("reads a clock other than the wall clock and the monotonic one"),
    }
}
