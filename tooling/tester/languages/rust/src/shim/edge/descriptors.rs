//! Emulates system calls on file descriptors.
//!
//! The standard streams are connected to the simulator. All other descriptors are real, such as tokio's epoll and
//! eventfd. Only this process can make those ready, so a waiting thread polls them again after each write or change.

use std::slice;

use super::kernel::{self, Outcome};
use crate::clocks::{Timeout, NS_PER_MS};
use crate::numbers::{SYS_FCNTL, SYS_IOCTL};
use crate::pauses::{self, Site};
use crate::scheduler::Event;
use crate::turns::{self, WaitResult};
use crate::{node, streams, unsupported};

const STDIN: i32 = 0;
const STDOUT: i32 = 1;
const STDERR: i32 = 2;

const F_GETFD: u32 = 1;
const F_GETFL: u32 = 3;
const TCGETS: u32 = 0x5401;
const TCGETS2: u32 = 0x802c_542a;
const TIOCGWINSZ: u32 = 0x5413;

#[repr(C)]
pub struct Iovec {
    start: *mut u8,
    length: usize,
}

#[repr(C)]
pub struct PollFd {
    fd: i32,
    events: i16,
    returned_events: i16,
}

pub fn read(fd: i32, buffer: &mut [u8]) -> Outcome {
    if fd == STDIN {
        Ok(streams::read_stdin(buffer))
    } else {
        kernel::read(fd, buffer)
    }
}

pub fn write(fd: i32, bytes: &[u8]) -> Outcome {
    match fd {
        STDOUT | STDERR if bytes.is_empty() => {}
        STDOUT => streams::write_stdout(bytes),
        STDERR => streams::write_stderr(bytes),
        _ => {
            let outcome = kernel::write(fd, bytes);
            turns::wake(Event::Descriptors, usize::MAX);
            pauses::pass_site(Site::Call);
            return outcome;
        }
    }
    Ok(bytes.len())
}

/// Fills only the first non-empty buffer. That is allowed, because `readv` may return a short read.
pub unsafe fn readv(fd: i32, parts: &[Iovec]) -> Outcome {
    let Some(part) = parts.iter().find(|part| part.length > 0) else { return Ok(0) };
    // SAFETY: The caller vouches for the part.
    read(fd, unsafe { to_slice_mut(part.start, part.length) })
}

/// # Safety
/// Each part must be valid for reads.
pub unsafe fn writev(fd: i32, parts: &[Iovec]) -> Outcome {
    let mut bytes = Vec::new();
    for part in parts {
        // SAFETY: The caller vouches for the part.
        bytes.extend_from_slice(unsafe { to_slice(part.start, part.length) });
    }
    write(fd, &bytes)
}

/// Emulates `poll` and `epoll_wait`. `count_ready` must query the kernel without blocking. A negative timeout is
/// infinite.
pub fn wait_until_ready(timeout_ms: i32, count_ready: impl Fn() -> Outcome) -> Outcome {
    let timeout = match timeout_ms {
        0.. => node::with(|node| node.clocks.to_absolute(Timeout::After(i64::from(timeout_ms) * NS_PER_MS))),
        _ => Timeout::Never,
    };
    loop {
        let count = count_ready()?;
        if count > 0 || turns::wait(Event::Descriptors, timeout) == WaitResult::TimedOut {
            return Ok(count);
        }
    }
}

/// Gives up if the program polls stdin. An empty event mask is allowed, because std uses one before `main` to check
/// that the standard streams are open.
pub fn check_poll(entries: &[PollFd]) {
    if entries.iter().any(|entry| entry.fd == STDIN && entry.events != 0) {
        unsupported::give_up(unsupported::HANDLES_STREAM);
    }
}

/// Whether an `fcntl` or `ioctl` call only queries a descriptor's flags or terminal settings.
pub fn is_query(number: i64, command: u32) -> bool {
    matches!((number, command), (SYS_FCNTL, F_GETFD | F_GETFL) | (SYS_IOCTL, TCGETS | TCGETS2 | TIOCGWINSZ))
}

/// Performs a call that registers, configures, copies or closes a descriptor.
pub fn change(fd: i32, perform: impl FnOnce() -> Outcome) -> Outcome {
    if (STDIN..=STDERR).contains(&fd) {
        unsupported::give_up(unsupported::HANDLES_STREAM);
    }
    let outcome = perform();
    node::with(|node| node.scheduler.wake_all(Event::Descriptors));
    outcome
}

/// # Safety
/// As for `slice::from_raw_parts`, but an empty slice may start at null, as in C.
pub unsafe fn to_slice<'a, T>(start: *const T, length: usize) -> &'a [T] {
    if length == 0 {
        return &[];
    }
    // SAFETY: The caller vouches for the memory.
    unsafe { slice::from_raw_parts(start, length) }
}

/// # Safety
/// As for `slice::from_raw_parts_mut`, but an empty slice may start at null, as in C.
pub unsafe fn to_slice_mut<'a>(start: *mut u8, length: usize) -> &'a mut [u8] {
    if length == 0 {
        return &mut [];
    }
    // SAFETY: The caller vouches for the memory.
    unsafe { slice::from_raw_parts_mut(start, length) }
}
