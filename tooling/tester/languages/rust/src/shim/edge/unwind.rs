//! Walks the running thread's stack, with libgcc's unwinder.

use std::ffi::{c_int, c_void};

use super::images;

/// Receives a return address and the unwinder's frame. Returns whether to continue the walk.
type Visitor<'a> = &'a mut dyn FnMut(usize, *mut c_void) -> bool;

/// DWARF's numbers of the registers that survive a call: rbx, rbp, and r12 to r15.
const SAVED_REGISTERS: [c_int; 6] = [3, 6, 12, 13, 14, 15];

const CONTINUE: c_int = 0;
const STOP: c_int = 4;

// The linker redirects two of these functions to `symbols.rs`. The prefix `__real_` refers to the original.
#[allow(improper_ctypes)] // The unwinder only passes the visitor on.
extern "C" {
    fn __real__Unwind_Backtrace(
        visit: extern "C" fn(*mut c_void, &mut Visitor) -> c_int,
        visitor: &mut Visitor,
    ) -> c_int;
    fn _Unwind_GetIPInfo(frame: *mut c_void, is_interrupted: &mut c_int) -> usize;
    fn _Unwind_GetGR(frame: *mut c_void, register: c_int) -> usize;
    fn __real__Unwind_GetCFA(frame: *mut c_void) -> usize;
}

/// The frame that has called the shim.
pub struct Caller {
    pub address: usize,
    pub stack_pointer: usize,
    pub registers: [usize; SAVED_REGISTERS.len()],
}

pub fn find_caller() -> Option<Caller> {
    let shim = images::shim();
    let mut caller = None;
    walk_frames(&mut |address, frame| {
        if shim.contains(address) {
            return true;
        }
        // SAFETY: The frame comes from the unwinder, which knows these registers in each.
        caller = Some(unsafe {
            let registers = SAVED_REGISTERS.map(|register| _Unwind_GetGR(frame, register));
            Caller { address, stack_pointer: __real__Unwind_GetCFA(frame), registers }
        });
        false
    });
    caller
}

/// Visits the frames from the innermost outwards, beginning with the shim's own.
pub fn walk(visit: &mut dyn FnMut(usize) -> bool) {
    walk_frames(&mut |address, _| visit(address));
}

fn walk_frames(mut visitor: Visitor) {
    // SAFETY: The unwinder passes the visitor on to `visit_frame`, and does not keep it.
    unsafe { __real__Unwind_Backtrace(visit_frame, &mut visitor) };
}

extern "C" fn visit_frame(frame: *mut c_void, visitor: &mut Visitor) -> c_int {
    let mut is_interrupted = 0;
    // SAFETY: The frame comes from the unwinder.
    let address = unsafe { _Unwind_GetIPInfo(frame, &mut is_interrupted) };
    // Symbol lookup subtracts 1 from a return address, to land inside the call instruction. A frame that a signal
    // interrupted already points at the right instruction, so add 1 to compensate.
    if visitor(address + usize::from(is_interrupted != 0), frame) {
        CONTINUE
    } else {
        STOP
    }
}
