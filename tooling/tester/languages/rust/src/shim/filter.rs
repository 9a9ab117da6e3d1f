//! Builds the seccomp filter that turns a system call into a SIGSYS. The signal's handler emulates the call, or gives
//! up.
//!
//! This catches calls that bypass our libc wrappers, such as those from within libc or from a crate like rustix. The
//! filter exists to keep the simulation accurate. It is not a security sandbox.

use crate::numbers::*;

/// The filter allows these calls. libc makes them to manage memory and threads, often with all signals blocked, and a
/// SIGSYS would then kill the process.
pub const UNFILTERED_CALLS: [i64; 17] = [
    SYS_FUTEX,
    SYS_MMAP,
    SYS_MPROTECT,
    SYS_MUNMAP,
    SYS_MREMAP,
    SYS_MADVISE,
    SYS_BRK,
    SYS_RT_SIGACTION,
    SYS_RT_SIGPROCMASK,
    SYS_RT_SIGRETURN,
    SYS_SIGALTSTACK,
    SYS_CLONE,
    SYS_CLONE3,
    SYS_SET_ROBUST_LIST,
    SYS_RSEQ,
    SYS_PRCTL,
    SYS_EXIT,
];

/// An instruction of classic BPF: `struct sock_filter`.
#[repr(C)]
pub struct Instruction {
    code: u16,
    skip_if_true: u8,
    skip_if_false: u8,
    operand: u32,
}

const LOAD_WORD: u16 = 0x20;
const JUMP_IF_EQUAL: u16 = 0x15;
const RETURN: u16 = 0x06;

const ALLOW: u32 = 0x7fff_0000;
const TRAP: u32 = 0x0003_0000;

// Offsets in `struct seccomp_data`.
const NUMBER: u32 = 0;
const ADDRESS_LOW: u32 = 8;
const ADDRESS_HIGH: u32 = 12;

/// Returns the filter's BPF program. `own_address` is the address after the shim's only `syscall` instruction. Calls
/// from that instruction are always allowed.
pub fn build(own_address: usize) -> Vec<Instruction> {
    let mut program = vec![statement(LOAD_WORD, NUMBER)];
    for number in UNFILTERED_CALLS {
        program.push(skip_unless_equal(number as u32, 1));
        program.push(statement(RETURN, ALLOW));
    }
    program.extend([
        statement(LOAD_WORD, ADDRESS_LOW),
        skip_unless_equal(own_address as u32, 3),
        statement(LOAD_WORD, ADDRESS_HIGH),
        skip_unless_equal((own_address >> 32) as u32, 1),
        statement(RETURN, ALLOW),
        statement(RETURN, TRAP),
    ]);
    program
}

fn statement(code: u16, operand: u32) -> Instruction {
    Instruction { code, skip_if_true: 0, skip_if_false: 0, operand }
}

fn skip_unless_equal(operand: u32, count: u8) -> Instruction {
    Instruction { code: JUMP_IF_EQUAL, skip_if_true: 0, skip_if_false: count, operand }
}
