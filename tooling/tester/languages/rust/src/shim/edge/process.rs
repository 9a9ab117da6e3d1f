//! Process setup: disabling ASLR, forking nodes, and installing the seccomp filter.

use std::ffi::{c_char, c_int, CString};
use std::io;
use std::os::unix::ffi::OsStrExt;
use std::path::Path;

use super::kernel;
use super::originals::original;
use crate::filter::{self, Instruction};
use crate::numbers::*;

const SIG_IGN: usize = 1;
const QUERY_PERSONALITY: u64 = 0xffff_ffff;
const ADDR_NO_RANDOMIZE: c_int = 0x4_0000;
const RLIMIT_CORE: usize = 4;
const PR_SET_TSC: usize = 26;
const PR_TSC_SIGSEGV: usize = 2;
const PR_SET_NO_NEW_PRIVS: usize = 38;
const SECCOMP_SET_MODE_FILTER: usize = 1;
/// Before Linux 5.16, a filter without this flag turns on slow mitigations.
const SECCOMP_FILTER_FLAG_SPEC_ALLOW: usize = 4;

/// `struct sock_fprog`.
#[repr(C)]
struct FilterProgram {
    length: u16,
    instructions: *const Instruction,
}

extern "C" {
    fn personality(persona: u64) -> c_int;
    fn getauxval(kind: u64) -> *const c_char;
    fn execv(path: *const c_char, arguments: *const *const c_char) -> c_int;
    fn mkfifo(path: *const c_char, mode: u32) -> c_int;
    fn signal(number: c_int, handler: usize) -> usize;
}

/// Re-executes the program without ASLR, so that statics have the same addresses in every fork server. Returns if
/// ASLR is already off, or cannot be turned off, as in Docker.
pub unsafe fn restart_at_fixed_addresses(arguments: *const *const c_char) {
    const AT_EXECFN: u64 = 31;
    // SAFETY: The kernel keeps the path of the executable for the life of the process, and the caller vouches for the
    // arguments.
    unsafe {
        let persona = personality(QUERY_PERSONALITY);
        if persona & ADDR_NO_RANDOMIZE != 0 {
            return;
        }
        personality((persona | ADDR_NO_RANDOMIZE) as u64);
        if personality(QUERY_PERSONALITY) != persona {
            execv(getauxval(AT_EXECFN), arguments);
        }
    }
}

/// Returns 0 in the child. Only the fork server calls this.
pub fn fork() -> io::Result<i32> {
    // SAFETY: The type is that of libc's function, and the fork server has only one thread.
    check(unsafe { original!(fork: fn() -> c_int)() })
}

pub fn reap_children_automatically() {
    // SAFETY: No handler is installed.
    unsafe { signal(SIGCHLD, SIG_IGN) };
}

pub fn create_fifo(path: &Path) -> io::Result<()> {
    let path = CString::new(path.as_os_str().as_bytes())?;
    // SAFETY: The path is a C string.
    check(unsafe { mkfifo(path.as_ptr(), 0o600) }).map(drop)
}

/// Installs the seccomp filter, and disables core dumps and the CPU's timestamp counter. This thread and its future
/// threads then cannot bypass the shim to reach the kernel or the real clock.
pub fn confine() -> io::Result<()> {
    let instructions = filter::build(kernel::locate_own_calls());
    let program = FilterProgram { length: instructions.len() as u16, instructions: instructions.as_ptr() };
    let no_core_file = [0_u64; 2];
    let calls: [(i64, &[usize]); 4] = [
        (SYS_PRLIMIT64, &[0, RLIMIT_CORE, no_core_file.as_ptr() as usize]),
        // We cannot emulate the timestamp counter. Make reading it crash, so that the node moves to real time.
        (SYS_PRCTL, &[PR_SET_TSC, PR_TSC_SIGSEGV]),
        (SYS_PRCTL, &[PR_SET_NO_NEW_PRIVS, 1]),
        (SYS_SECCOMP, &[SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW, &program as *const _ as usize]),
    ];
    for (number, arguments) in calls {
        // SAFETY: The kernel only reads the limit and the program, which outlive the loop.
        unsafe { kernel::call(number, arguments) }.map_err(io::Error::from_raw_os_error)?;
    }
    Ok(())
}

fn check(result: c_int) -> io::Result<c_int> {
    if result < 0 {
        Err(io::Error::last_os_error())
    } else {
        Ok(result)
    }
}
