//! Resolves an address to functions and source lines, using the debug information reader in the shim's own std.
//!
//! std exposes that reader only through `Backtrace`. So we have the linker redirect the unwinder functions that std
//! calls (see `shim.ts`). Our replacements present a fake stack that contains just the one address.

use std::backtrace::Backtrace;
use std::ffi::{c_int, c_void};
use std::ptr::NonNull;
use std::sync::atomic::{AtomicUsize, Ordering};

use super::images;

static ADDRESS: AtomicUsize = AtomicUsize::new(0);

/// Returns a backtrace in its full form. It has several frames if calls were inlined at this return address.
pub fn describe(offset: usize) -> String {
    ADDRESS.store(images::executable().base + offset, Ordering::Relaxed);
    format!("{:#}", Backtrace::force_capture())
}

#[no_mangle]
unsafe extern "C" fn __wrap__Unwind_Backtrace(
    visit: unsafe extern "C" fn(*mut c_void, *mut c_void) -> c_int,
    argument: *mut c_void,
) -> c_int {
    // SAFETY: std passes the frame only to the two functions below, which ignore it.
    unsafe { visit(NonNull::dangling().as_ptr(), argument) }
}

#[no_mangle]
extern "C" fn __wrap__Unwind_GetIP(_frame: *mut c_void) -> usize {
    ADDRESS.load(Ordering::Relaxed)
}

#[no_mangle]
extern "C" fn __wrap__Unwind_GetCFA(_frame: *mut c_void) -> usize {
    0
}
