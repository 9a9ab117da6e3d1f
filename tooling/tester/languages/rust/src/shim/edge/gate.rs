//! Distinguishes the program's calls from the shim's own.
//!
//! The shim's std and libc call the same functions that the shim replaces. So each thread has a flag that says
//! whether it is running the program's code. While the flag is false, a replaced function behaves like the original.
//! In the fork server, it is always false.

use std::arch::asm;
use std::cell::Cell;
use std::sync::atomic::{AtomicBool, Ordering};

thread_local! {
    /// Invariant: this is true in at most one thread, which holds the baton.
    static IS_IN_PROGRAM: Cell<bool> = const { Cell::new(false) };
}

static HAS_ENTERED: AtomicBool = AtomicBool::new(false);

/// A guard that marks the thread as running shim code on the program's behalf, until it is dropped.
pub struct Entry(());

impl Drop for Entry {
    fn drop(&mut self) {
        set_in_program(true);
    }
}

/// Marks the thread as having entered the shim. Returns `None` if the caller is not the program.
pub fn enter() -> Option<Entry> {
    if !IS_IN_PROGRAM.with(Cell::get) {
        return None;
    }
    probe_stack();
    set_in_program(false);
    HAS_ENTERED.store(true, Ordering::Relaxed);
    Some(Entry(()))
}

pub fn set_in_program(is_in_program: bool) {
    IS_IN_PROGRAM.with(|cell| cell.set(is_in_program));
}

/// Whether the program has called the shim since this was last asked.
pub fn take_progress() -> bool {
    HAS_ENTERED.swap(false, Ordering::Relaxed)
}

/// Touches the stack pages that the shim will need. An endless recursion then overflows here, while the thread still
/// counts as running the program, so std's error message reaches the simulator.
fn probe_stack() {
    // SAFETY: This only reads. It goes page by page, so it meets the stack's guard page before any other memory.
    unsafe {
        asm!(
            "cmp byte ptr [rsp - 0x1000], 0",
            "cmp byte ptr [rsp - 0x2000], 0",
            "cmp byte ptr [rsp - 0x3000], 0",
            options(nostack),
        );
    }
}
