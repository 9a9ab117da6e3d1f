//! Walks the running thread's stack, with libgcc's unwinder.

use std::ffi::{c_int, c_void};

/// Gets a return address, and says whether to go on.
type Visitor<'a> = &'a mut dyn FnMut(usize) -> bool;

const GO_ON: c_int = 0;
const STOP: c_int = 4;

// `symbols.rs` has the linker wrap the first function, and the prefix names the original.
#[allow(improper_ctypes)] // The unwinder only passes the visitor on.
extern "C" {
    fn __real__Unwind_Backtrace(
        visit: extern "C" fn(*mut c_void, &mut Visitor) -> c_int,
        visitor: &mut Visitor,
    ) -> c_int;
    fn _Unwind_GetIPInfo(frame: *mut c_void, is_interrupted: &mut c_int) -> usize;
}

/// Visits the frames from the innermost outwards, beginning with the shim's own.
pub fn walk(mut visitor: Visitor) {
    // SAFETY: The unwinder passes the visitor on to `visit_frame`, and does not keep it.
    unsafe { __real__Unwind_Backtrace(visit_frame, &mut visitor) };
}

extern "C" fn visit_frame(frame: *mut c_void, visitor: &mut Visitor) -> c_int {
    let mut is_interrupted = 0;
    // SAFETY: The frame comes from the unwinder.
    let address = unsafe { _Unwind_GetIPInfo(frame, &mut is_interrupted) };
    // A return address is looked up one byte earlier, in its call. But a frame that a signal has interrupted stands at
    // its own instruction, and the one before may belong to any other line.
    if visitor(address + usize::from(is_interrupted != 0)) {
        GO_ON
    } else {
        STOP
    }
}
