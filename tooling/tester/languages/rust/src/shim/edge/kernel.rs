//! Makes real system calls. They all use one `syscall` instruction, whose address the seccomp filter allows.

use std::arch::global_asm;
use std::ptr::addr_of;
use std::sync::atomic::AtomicU32;

use crate::numbers::*;

pub type Arguments = [usize; 6];

/// The result of a system call, or its `errno`.
pub type Outcome = Result<usize, i32>;

/// A bitmask with one bit per core, like glibc's `cpu_set_t`.
pub type CoreSet = [u8; CORE_SET_BYTES];
pub const CORE_SET_BYTES: usize = 128;

/// The kernel reports an error as a negative result, from `-MAX_ERRNO` to -1.
const MAX_ERRNO: isize = 4_095;

global_asm!(
    ".globl glomers_syscall, glomers_after_syscall",
    ".hidden glomers_syscall, glomers_after_syscall",
    "glomers_syscall:",
    ".cfi_startproc",
    "mov rax, rdi",
    "mov r11, rsi",
    "mov rdi, [r11]",
    "mov rsi, [r11 + 8]",
    "mov rdx, [r11 + 16]",
    "mov r10, [r11 + 24]",
    "mov r8, [r11 + 32]",
    "mov r9, [r11 + 40]",
    "syscall",
    "glomers_after_syscall:",
    "ret",
    ".cfi_endproc",
);

extern "C" {
    fn glomers_syscall(number: i64, arguments: &Arguments) -> isize;
    static glomers_after_syscall: u8;
}

/// Returns the instruction pointer that the seccomp filter sees for our own system calls.
pub fn locate_own_calls() -> usize {
    // SAFETY: The label is not read. Before Rust 1.82, taking its address counts as unsafe.
    #[allow(unused_unsafe)]
    let label = unsafe { addr_of!(glomers_after_syscall) };
    label as usize
}

/// Pads a system call's arguments with zeros.
pub fn pad(used: &[usize]) -> Arguments {
    let mut arguments = [0; 6];
    arguments[..used.len()].copy_from_slice(used);
    arguments
}

/// # Safety
/// The arguments must be valid for this system call.
pub unsafe fn call(number: i64, arguments: &[usize]) -> Outcome {
    // SAFETY: The routine follows C's calling convention, and the caller vouches for the call.
    let result = unsafe { glomers_syscall(number, &pad(arguments)) };
    if (-MAX_ERRNO..0).contains(&result) {
        Err(-result as i32)
    } else {
        Ok(result as usize)
    }
}

pub fn read(fd: i32, buffer: &mut [u8]) -> Outcome {
    // SAFETY: The kernel writes only within the buffer.
    retry(|| unsafe { call(SYS_READ, &[fd as usize, buffer.as_mut_ptr() as usize, buffer.len()]) })
}

pub fn write(fd: i32, bytes: &[u8]) -> Outcome {
    // SAFETY: The kernel reads only within the slice.
    retry(|| unsafe { call(SYS_WRITE, &[fd as usize, bytes.as_ptr() as usize, bytes.len()]) })
}

pub fn duplicate(fd: i32, target: i32) -> Outcome {
    // SAFETY: The call takes no pointer.
    unsafe { call(SYS_DUP2, &[fd as usize, target as usize]) }
}

/// Sleeps while the word has this value. It may return early.
pub fn futex_wait(word: &AtomicU32, value: u32) {
    // SAFETY: The word is valid, and there is no timeout to read.
    let _ = unsafe { call(SYS_FUTEX, &[word.as_ptr() as usize, FUTEX_WAIT | FUTEX_PRIVATE_FLAG, value as usize]) };
}

pub fn futex_wake(word: &AtomicU32) {
    // SAFETY: The kernel uses only the word's address.
    let _ = unsafe { call(SYS_FUTEX, &[word.as_ptr() as usize, FUTEX_WAKE | FUTEX_PRIVATE_FLAG, 1]) };
}

pub fn get_affinity(thread: i64) -> Result<CoreSet, i32> {
    let mut cores = [0; CORE_SET_BYTES];
    // SAFETY: The kernel writes only within the array.
    unsafe { call(SYS_SCHED_GETAFFINITY, &[thread as usize, cores.len(), cores.as_mut_ptr() as usize]) }?;
    Ok(cores)
}

pub fn set_affinity(thread: i64, cores: &CoreSet) -> Outcome {
    // SAFETY: The kernel reads only within the array.
    unsafe { call(SYS_SCHED_SETAFFINITY, &[thread as usize, cores.len(), cores.as_ptr() as usize]) }
}

/// Ends the process at once. The simulator does not look at its status.
pub fn exit() -> ! {
    loop {
        // SAFETY: The call takes no pointer.
        let _ = unsafe { call(SYS_EXIT_GROUP, &[0]) };
    }
}

fn retry(mut attempt: impl FnMut() -> Outcome) -> Outcome {
    loop {
        let outcome = attempt();
        if outcome != Err(EINTR) {
            return outcome;
        }
    }
}
