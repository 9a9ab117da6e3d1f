//! Tells the program's calls from the shim's own.
//!
//! The shim's std and libc call the same functions that the shim replaces. So each thread knows whose code it runs,
//! and outside of the program's, a replacement acts like the original. That also holds for the whole fork server.

use std::arch::asm;
use std::cell::Cell;
use std::sync::atomic::{AtomicBool, Ordering};

thread_local! {
    /// Invariant: this is true in at most one thread, which holds the baton.
    static IS_IN_PROGRAM: Cell<bool> = const { Cell::new(false) };
}

static HAS_ENTERED: AtomicBool = AtomicBool::new(false);

/// The thread runs the shim's code on behalf of the program, until this is dropped.
pub struct Entry(());

impl Drop for Entry {
    fn drop(&mut self) {
        set_in_program(true);
    }
}

/// Returns `None` if the caller is not the program.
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

/// Makes an endless recursion overflow the stack here, where std's report of that can still be delivered.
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
