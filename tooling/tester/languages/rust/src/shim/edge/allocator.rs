//! Replaces `malloc` and its relatives. The program's blocks come from `heap.rs`, and the shim's own from libc.

use std::ffi::c_int;
use std::io;

use super::originals::original;
use super::{gate, kernel};
use crate::heap::{find_block_size, HEAP_BYTES, HEAP_START};
use crate::node;
use crate::numbers::{SYS_MADVISE, SYS_MMAP};
use crate::pauses::{self, Site};
use crate::polling::{self, Work};

const ENOMEM: c_int = 12;
const M_ARENA_MAX: c_int = -8;
const PROT_READ_WRITE: usize = 0x3;
const MAP_PRIVATE: usize = 0x2;
const MAP_ANONYMOUS: usize = 0x20;
const MAP_NORESERVE: usize = 0x4000;
const MADV_NOHUGEPAGE: usize = 15;

extern "C" {
    fn __libc_malloc(size: usize) -> *mut u8;
    fn __libc_calloc(count: usize, size: usize) -> *mut u8;
    fn __libc_memalign(alignment: usize, size: usize) -> *mut u8;
    fn __libc_realloc(block: *mut u8, size: usize) -> *mut u8;
    fn __libc_free(block: *mut u8);
    fn mallopt(parameter: c_int, value: c_int) -> c_int;
}

/// Reserves the heap's addresses. Only the pages that are used take memory.
pub fn map_heap() -> io::Result<()> {
    let flags = MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE;
    // SAFETY: Without MAP_FIXED, the address is a hint, and no existing mapping is replaced.
    let start = unsafe { kernel::call(SYS_MMAP, &[HEAP_START, HEAP_BYTES, PROT_READ_WRITE, flags, usize::MAX]) };
    if start.map_err(io::Error::from_raw_os_error)? != HEAP_START {
        return Err(io::ErrorKind::AddrInUse.into());
    }
    // SAFETY: Both calls only change tuning parameters. Huge pages and per-thread arenas would waste memory.
    unsafe {
        let _ = kernel::call(SYS_MADVISE, &[HEAP_START, HEAP_BYTES, MADV_NOHUGEPAGE]);
        mallopt(M_ARENA_MAX, 1);
    }
    Ok(())
}

/// Allocates from our heap. Returns `None` if the caller is the shim, or if our heap cannot provide the block.
fn allocate(size: usize) -> Option<*mut u8> {
    let _entry = gate::enter()?;
    pauses::pass_site(Site::Allocation);
    polling::spend(Work::Allocation);
    node::with(|node| node.heap.allocate(size)).map(|block| block as *mut u8)
}

#[no_mangle]
extern "C" fn malloc(size: usize) -> *mut u8 {
    // SAFETY: libc accepts any size.
    allocate(size).unwrap_or_else(|| unsafe { __libc_malloc(size) })
}

#[no_mangle]
extern "C" fn calloc(count: usize, size: usize) -> *mut u8 {
    let Some(block) = count.checked_mul(size).and_then(allocate) else {
        // SAFETY: libc accepts any sizes.
        return unsafe { __libc_calloc(count, size) };
    };
    // SAFETY: The block has at least this size.
    unsafe { block.write_bytes(0, count * size) };
    block
}

#[no_mangle]
extern "C" fn posix_memalign(result: &mut *mut u8, alignment: usize, size: usize) -> c_int {
    // SAFETY: libc accepts any alignment and size.
    let block = allocate(size.max(alignment)).unwrap_or_else(|| unsafe { __libc_memalign(alignment, size) });
    if block.is_null() {
        return ENOMEM;
    }
    *result = block;
    0
}

#[no_mangle]
unsafe extern "C" fn realloc(old: *mut u8, size: usize) -> *mut u8 {
    if old.is_null() {
        return malloc(size);
    }
    let Some(old_size) = find_block_size(old as usize) else {
        // SAFETY: A block that is not in our heap is libc's.
        return unsafe { __libc_realloc(old, size) };
    };
    if size <= old_size && size > old_size / 2 {
        return old;
    }
    let new = malloc(size);
    if !new.is_null() {
        // SAFETY: The blocks are distinct, both have at least the copied size, and the caller gives up the old one.
        unsafe {
            new.copy_from_nonoverlapping(old, size.min(old_size));
            free(old);
        }
    }
    new
}

#[no_mangle]
unsafe extern "C" fn free(block: *mut u8) {
    if find_block_size(block as usize).is_none() {
        // SAFETY: A block that is not in our heap is libc's, or null.
        return unsafe { __libc_free(block) };
    }
    // An exiting thread no longer holds the baton, and must not touch our heap. So we leak the few blocks that libc
    // frees on its behalf.
    if let Some(_entry) = gate::enter() {
        node::with(|node| node.heap.free(block as usize));
    }
}

#[no_mangle]
unsafe extern "C" fn malloc_usable_size(block: *mut u8) -> usize {
    // SAFETY: The type is that of libc's function, and a block that is not in our heap is libc's, or null.
    find_block_size(block as usize)
        .unwrap_or_else(|| unsafe { original!(malloc_usable_size: fn(*mut u8) -> usize)(block) })
}
