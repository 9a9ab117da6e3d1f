//! Hashes the program's registers and memory, so that `idling.rs` can detect a loop that repeats the same state.

use std::cell::Cell;
use std::ffi::c_int;
use std::mem::size_of;
use std::ops::Range;

use super::{images, threads, unwind};
use crate::heap::Heap;

/// `pthread_attr_t`.
type Attributes = [usize; 7];

extern "C" {
    fn pthread_self() -> usize;
    fn pthread_attr_getstack(attributes: &Attributes, start: &mut usize, size: &mut usize) -> c_int;
    fn pthread_attr_destroy(attributes: &mut Attributes) -> c_int;
}

thread_local! {
    static STACK: Cell<Option<(usize, usize)>> = const { Cell::new(None) };
}

/// Hashes the calling thread's position, callee-saved registers and stack. Returns `None` if the program is not
/// running on the thread's own stack, as in a stackful coroutine.
pub fn hash_thread() -> Option<u64> {
    let caller = unwind::find_caller()?;
    let stack = find_stack()?;
    if !stack.contains(&caller.stack_pointer) {
        return None;
    }
    let hash = caller.registers.into_iter().fold(caller.address as u64, mix);
    // SAFETY: A stack is mapped from its pointer to its end.
    Some(unsafe { hash_range(hash, caller.stack_pointer..stack.end) })
}

/// Hashes the static variables, the current thread's thread-locals, and all blocks that `heap.rs` has allocated.
pub fn hash_memory(heap: &Heap) -> u64 {
    let executable = images::executable();
    // SAFETY: The call has no precondition. On x86-64, the executable's thread-locals end at the handle.
    let handle = unsafe { pthread_self() };
    let thread_locals = handle - executable.thread_local_bytes..handle;
    let ranges = executable.writable.iter().cloned().chain([thread_locals]).chain(heap.list_used());
    // SAFETY: The loader has mapped the statics and the thread-locals, and `allocator.rs` the whole heap.
    ranges.fold(0, |hash, range| unsafe { hash_range(hash, range) })
}

fn find_stack() -> Option<Range<usize>> {
    if STACK.with(Cell::get).is_none() {
        STACK.with(|stack| stack.set(read_stack()));
    }
    STACK.with(Cell::get).map(|(start, end)| start..end)
}

fn read_stack() -> Option<(usize, usize)> {
    let mut attributes = Attributes::default();
    let mut start = 0;
    let mut size = 0;
    // SAFETY: The attributes are used only once libc has initialised them.
    let handle = unsafe {
        if threads::pthread_getattr_np(pthread_self(), attributes.as_mut_ptr().cast()) != 0 {
            return None;
        }
        pthread_attr_getstack(&attributes, &mut start, &mut size);
        pthread_attr_destroy(&mut attributes);
        pthread_self()
    };
    // Exclude libc's thread descriptor, which the handle points to. It lies at the end of the stack, and the kernel
    // writes the current CPU's number into it.
    let end = if (start..start + size).contains(&handle) { handle } else { start + size };
    Some((start, end))
}

/// # Safety
/// The range must be mapped.
unsafe fn hash_range(hash: u64, range: Range<usize>) -> u64 {
    let words = range.start / size_of::<usize>()..range.end / size_of::<usize>();
    // SAFETY: Each word is aligned, and lies in a page of the range. The read is volatile, as it may be of padding.
    words.map(|index| unsafe { ((index * size_of::<usize>()) as *const usize).read_volatile() }).fold(hash, mix)
}

fn mix(hash: u64, word: usize) -> u64 {
    (hash ^ word as u64).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(29)
}
