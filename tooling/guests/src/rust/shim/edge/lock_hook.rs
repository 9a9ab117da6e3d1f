//! Sees each `Mutex` being locked and unlocked, although a free one is taken without any call.
//!
//! To poison a mutex, std asks whether the thread is panicking: after it has locked, and before it unlocks. While a
//! global count says that no thread is, the answer is inlined. Otherwise std calls `is_zero_slow_path`, through the
//! global offset table. So the shim raises that count, and puts its own function into the table.

use std::mem::{size_of, transmute};
use std::slice;
use std::sync::OnceLock;

use super::{gate, images, kernel};
use crate::node;
use crate::numbers::SYS_MPROTECT;
use crate::pauses::{self, Site};
use crate::polling::{self, Work};
use crate::settings::LockHook;

const PAGE_BYTES: usize = 4_096;
const PROT_READ_WRITE: usize = 0x3;

static SLOW_PATH: OnceLock<extern "C" fn() -> bool> = OnceLock::new();

/// # Safety
/// The offsets must be those of the two symbols in the executable, none of whose code may have run yet.
pub unsafe fn install(hook: &LockHook) {
    let executable = images::executable();
    let Some(tables) = &executable.relocated else { return };
    let slow_path = executable.base + hook.slow_path;
    // SAFETY: The caller vouches for the address. Without parameters, Rust's calling convention is that of C.
    SLOW_PATH.get_or_init(|| unsafe { transmute::<usize, extern "C" fn() -> bool>(slow_path) });

    let first_page = tables.start / PAGE_BYTES * PAGE_BYTES;
    // SAFETY: The pages hold only data, and stay readable.
    unsafe { kernel::call(SYS_MPROTECT, &[first_page, tables.end - first_page, PROT_READ_WRITE]) }
        .expect("the tables of the executable can be made writable");
    let start = tables.start / size_of::<usize>() * size_of::<usize>();
    // SAFETY: The words are aligned and writable, and nothing else uses them yet.
    let entries = unsafe { slice::from_raw_parts_mut(start as *mut usize, (tables.end - start) / size_of::<usize>()) };
    for entry in entries.iter_mut().filter(|entry| **entry == slow_path) {
        *entry = on_lock as *const () as usize;
    }
    // SAFETY: The caller vouches for the address. The count only selects the slow path, whose answer stays right.
    unsafe { *((executable.base + hook.panic_count) as *mut usize) += 1 };
}

extern "C" fn on_lock() -> bool {
    if let Some(_entry) = gate::enter() {
        node::with(|node| node.running_thread().lock_count += 1);
        pauses::pass_site(Site::Lock);
        polling::spend(Work::Lock);
    }
    SLOW_PATH.get().expect("the hook is installed")()
}
