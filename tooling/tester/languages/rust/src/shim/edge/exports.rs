//! Replaces libc's wrappers for the most frequent system calls.
//!
//! The seccomp filter would catch most of these calls too, but handling its signal is slow. Also, libc reads clocks
//! and random bytes through the vDSO, which makes no system call.

use std::ffi::c_int;

use super::kernel::{self, Outcome};
use super::{gate, system_calls};
use crate::numbers::*;
use crate::unsupported;

extern "C" {
    fn __errno_location() -> *mut c_int;
}

/// Defines wrappers whose arguments are all `usize`, which works because every argument is passed in a full register.
/// The upper bits of a narrower argument are arbitrary, so `dispatch` truncates it, as the kernel does.
macro_rules! wrap_system_calls {
    ($($name:ident($($argument:ident),*) = $number:expr;)*) => {$(
        #[no_mangle]
        unsafe extern "C" fn $name($($argument: usize),*) -> isize {
            // SAFETY: The function has the contract of its system call.
            set_errno(unsafe { system_calls::dispatch($number, kernel::pad(&[$($argument),*])) })
        }
    )*};
}

wrap_system_calls! {
    read(fd, buffer, length) = SYS_READ;
    write(fd, bytes, length) = SYS_WRITE;
    writev(fd, parts, count) = SYS_WRITEV;
    epoll_wait(fd, events, limit, timeout) = SYS_EPOLL_WAIT;
    clock_gettime(clock, reading) = SYS_CLOCK_GETTIME;
    gettimeofday(reading, zone) = SYS_GETTIMEOFDAY;
    time(reading) = SYS_TIME;
    nanosleep(duration, rest) = SYS_NANOSLEEP;
    getrandom(buffer, length, flags) = SYS_GETRANDOM;
    sched_yield() = SYS_SCHED_YIELD;
    gettid() = SYS_GETTID;
}

/// std, parking_lot and crossbeam use their futexes through this function.
#[no_mangle]
unsafe extern "C" fn syscall(number: i64, a: usize, b: usize, c: usize, d: usize, e: usize, f: usize) -> isize {
    // SAFETY: The function has the contract of its system call.
    set_errno(unsafe { system_calls::dispatch(number, [a, b, c, d, e, f]) })
}

/// Replaces the functions that start a process. The filter cannot catch them, because they use `clone`, which it must
/// allow for threads.
macro_rules! refuse_processes {
    ($($name:ident),*) => {$(
        #[no_mangle]
        extern "C" fn $name() -> ! {
            let _entry = gate::enter();
            unsupported::give_up(unsupported::STARTS_PROCESS)
        }
    )*};
}

refuse_processes!(fork, posix_spawn, posix_spawnp, system, popen);

fn set_errno(outcome: Outcome) -> isize {
    match outcome {
        Ok(result) => result as isize,
        Err(errno) => {
            // SAFETY: libc returns the address of this thread's `errno`.
            unsafe { *__errno_location() = errno };
            -1
        }
    }
}
