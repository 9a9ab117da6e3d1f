//! Dispatches the program's system calls. A call is either emulated, or passed to the kernel if it is known to be
//! harmless. Any other call ends the run, so that the program is tested in real time.

use std::ffi::{c_char, CStr};
use std::sync::atomic::{AtomicU32, Ordering};

use super::kernel::{self, Arguments, Outcome};
use super::{descriptors, gate, signals, time};
use crate::clocks::{Clock, Timeout};
use crate::filter::UNFILTERED_CALLS;
use crate::numbers::*;
use crate::pauses::{self, Site};
use crate::polling::{self, Work};
use crate::protocol::Item;
use crate::scheduler::Event;
use crate::turns::{self, WaitResult};
use crate::{node, unsupported};

/// These calls neither block nor change anything outside the process.
const HARMLESS_CALLS: [i64; 22] = [
    SYS_FSTAT,
    SYS_LSEEK,
    SYS_PREAD64,
    SYS_GETDENTS64,
    SYS_GETCWD,
    SYS_UNAME,
    SYS_SYSINFO,
    SYS_GETRUSAGE,
    SYS_PRLIMIT64,
    SYS_GETUID,
    SYS_GETEUID,
    SYS_GETGID,
    SYS_GETEGID,
    SYS_GETPPID,
    SYS_GETCPU,
    SYS_CLOCK_GETRES,
    SYS_MEMBARRIER,
    SYS_EPOLL_CREATE1,
    SYS_EVENTFD2,
    // tokio creates a pair of sockets for signals, and reads from it without waiting.
    SYS_SOCKETPAIR,
    SYS_RECVFROM,
    SYS_READLINK,
];

/// We report 8 processors on every machine, so that tokio always starts the same number of workers.
const PROCESSOR_MASK: u64 = 0xff;

/// # Safety
/// The arguments must be valid for this system call.
pub unsafe fn dispatch(number: i64, arguments: Arguments) -> Outcome {
    let Some(_entry) = gate::enter() else {
        // SAFETY: The caller vouches for the arguments.
        return unsafe { kernel::call(number, &arguments) };
    };
    polling::spend(Work::Call);
    let [a, b, c, d, ..] = arguments;
    // SAFETY: Each arm reads the arguments as the manual of its system call says, and the caller vouches for them.
    unsafe {
        let perform = || kernel::call(number, &arguments);
        match number {
            SYS_FUTEX => futex(a as _, b as u32 as usize, c as u32, d as _),
            SYS_SCHED_YIELD => {
                turns::yield_to_others();
                Ok(0)
            }

            SYS_CLOCK_GETTIME => time::clock_gettime(a as i32, (b as *mut time::Timespec).as_mut()),
            SYS_GETTIMEOFDAY => time::gettimeofday((a as *mut time::Timeval).as_mut()),
            SYS_TIME => time::time((a as *mut i64).as_mut()),
            SYS_NANOSLEEP => time::sleep(Timeout::After((*(a as *const time::Timespec)).to_nanoseconds())),
            SYS_CLOCK_NANOSLEEP => time::clock_nanosleep(a as i32, b as i32, &*(c as *const time::Timespec)),

            SYS_READ => descriptors::read(a as i32, descriptors::to_slice_mut(b as _, c)),
            SYS_READV => descriptors::readv(a as i32, descriptors::to_slice(b as _, c as u32 as usize)),
            SYS_WRITE => descriptors::write(a as i32, descriptors::to_slice(b as _, c)),
            SYS_WRITEV => descriptors::writev(a as i32, descriptors::to_slice(b as _, c as u32 as usize)),
            SYS_EPOLL_WAIT | SYS_EPOLL_PWAIT => {
                descriptors::wait_until_ready(d as i32, || kernel::call(SYS_EPOLL_WAIT, &[a, b, c, 0]))
            }
            SYS_POLL => {
                descriptors::check_poll(descriptors::to_slice(a as _, b));
                descriptors::wait_until_ready(c as i32, || kernel::call(SYS_POLL, &[a, b, 0]))
            }
            SYS_EPOLL_CTL => descriptors::change(c as i32, perform),
            SYS_CLOSE => descriptors::change(a as i32, perform),
            SYS_FCNTL | SYS_IOCTL if descriptors::is_query(number, b as u32) => perform(),
            SYS_FCNTL | SYS_IOCTL => descriptors::change(a as i32, perform),

            SYS_OPEN => open(&read_path(a), b as i32, perform),
            SYS_OPENAT => open(&read_path(b), c as i32, perform),
            SYS_STAT | SYS_LSTAT | SYS_ACCESS => {
                unsupported::check_path(&read_path(a));
                perform()
            }
            SYS_NEWFSTATAT | SYS_STATX => {
                unsupported::check_path(&read_path(b));
                perform()
            }

            SYS_GETRANDOM => {
                node::with(|node| node.entropy.fill(descriptors::to_slice_mut(a as _, b)));
                Ok(b)
            }
            SYS_GETPID => Ok(get_pid()),
            SYS_GETTID => Ok(get_pid() + node::with(|node| node.scheduler.running()) as usize),
            SYS_SCHED_GETAFFINITY => {
                (c as *mut u64).write_unaligned(PROCESSOR_MASK);
                Ok(std::mem::size_of::<u64>())
            }

            SYS_EXIT_GROUP => node::with(|node| node.finish("exit", &[Item::Number((a as i32).into())])),
            SYS_KILL if a as u32 as usize == get_pid() => signals::raise(b as i32),
            SYS_TGKILL if a as u32 as usize == get_pid() => signals::raise(c as i32),

            // Refuse raw thread calls. We can track a thread only if `pthread_create` starts it, and it ends by
            // returning.
            SYS_CLONE | SYS_CLONE3 | SYS_EXIT => unsupported::refuse_call(number),
            _ if HARMLESS_CALLS.contains(&number) || UNFILTERED_CALLS.contains(&number) => perform(),
            _ => unsupported::refuse_call(number),
        }
    }
}

/// # Safety
/// For a wait, `word` must be valid, and `timeout` null or valid. A wake may come after its word has been freed.
unsafe fn futex(word: *const AtomicU32, operation: usize, value: u32, timeout: *const time::Timespec) -> Outcome {
    let event = Event::Futex(word as usize);
    // SAFETY: Only the waits call this.
    let read_timeout = || unsafe { timeout.as_ref() }.map(time::Timespec::to_nanoseconds);
    let clock = if operation & FUTEX_CLOCK_REALTIME == 0 { Clock::Monotonic } else { Clock::Wall };
    let timeout = match operation & !(FUTEX_PRIVATE_FLAG | FUTEX_CLOCK_REALTIME) {
        FUTEX_WAIT => read_timeout().map_or(Timeout::Never, Timeout::After),
        FUTEX_WAIT_BITSET => read_timeout().map_or(Timeout::Never, |time| Timeout::At(clock, time)),
        FUTEX_WAKE => {
            let count = turns::wake(event, value as usize);
            pauses::pass_site(Site::Call);
            return Ok(count);
        }
        _ => unsupported::give_up("uses an unusual operation of a futex"),
    };
    // SAFETY: The operation is a wait.
    if unsafe { &*word }.load(Ordering::Relaxed) != value {
        return Err(EAGAIN);
    }
    match turns::wait(event, timeout) {
        WaitResult::Woken => Ok(0),
        WaitResult::TimedOut => Err(ETIMEDOUT),
    }
}

fn open(path: &str, flags: i32, perform: impl FnOnce() -> Outcome) -> Outcome {
    // Hide this file, because std and num_cpus would read the real machine's CPU limit from it.
    if path == "/proc/self/cgroup" {
        return Err(ENOENT);
    }
    unsupported::check_open(path, flags);
    perform()
}

fn get_pid() -> usize {
    node::with(|node| node.identity.pid as usize)
}

/// # Safety
/// The address must be that of a C string, or 0, with which std probes for `statx`.
unsafe fn read_path(address: usize) -> String {
    if address == 0 {
        return String::new();
    }
    // SAFETY: The caller vouches for the string.
    unsafe { CStr::from_ptr(address as *const c_char) }.to_string_lossy().into_owned()
}
