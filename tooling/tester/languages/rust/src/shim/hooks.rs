//! Defines the functions that two LLVM passes call from the user's crates. They forward to the shim's
//! `edge/hooks.rs`.
//!
//! This file is not part of the shim. It is compiled to a separate object, and linked into the user's executable.
//! Without the shim, the executable runs as if it had no hooks.
#![no_std]

use core::arch::global_asm;
use core::ffi::c_void;
use core::ptr;
use core::sync::atomic::{fence, AtomicU16, AtomicU32, AtomicU64, AtomicU8, Ordering::SeqCst};

/// `edge/hooks.rs` has the same layout.
#[repr(C)]
struct Listeners {
    on_block: Option<extern "C" fn(usize)>,
    on_atomic: Option<extern "C" fn()>,
}

/// Invariant: only `attach` writes this, before any other code of the executable runs.
static mut LISTENERS: Listeners = Listeners { on_block: None, on_atomic: None };

extern "C" {
    fn dlsym(library: *mut c_void, name: *const u8) -> Option<extern "C" fn(*mut Listeners)>;
}

#[used]
#[link_section = ".init_array"]
static CONSTRUCTOR: unsafe extern "C" fn() = attach;

unsafe extern "C" fn attach() {
    if let Some(attach) = dlsym(ptr::null_mut(), b"glomers_attach_hooks\0".as_ptr()) {
        attach(ptr::addr_of_mut!(LISTENERS));
    }
}

// Every basic block starts with a call to this function. It is written in assembly, because its return address
// identifies the block, and Rust cannot read that. It has its own section, so that the linker drops it if unused.
global_asm!(
    ".pushsection .text.glomers_block,\"ax\",@progbits",
    ".globl __sanitizer_cov_trace_pc",
    ".hidden __sanitizer_cov_trace_pc",
    "__sanitizer_cov_trace_pc:",
    ".cfi_startproc",
    "mov rax, [rip + {listeners}]",
    "test rax, rax",
    "jnz 2f",
    "ret",
    "2: mov rdi, [rsp]",
    "jmp rax",
    ".cfi_endproc",
    ".popsection",
    listeners = sym LISTENERS,
);

/// Defines the functions that replace atomic operations. They always use `SeqCst`, whatever ordering the program
/// requests. Operands are declared as `u64` and then truncated, because a narrower one has arbitrary upper bits.
macro_rules! define_atomics {
    ($bits:literal, $atomic:ty) => {
        define_atomics!($bits, $atomic, "load", |at| at.load(SeqCst).into());
        define_atomics!($bits, $atomic, "store", |at, new| {
            at.store(new as _, SeqCst);
            0
        });
        define_atomics!($bits, $atomic, "exchange", |at, new| at.swap(new as _, SeqCst).into());
        define_atomics!($bits, $atomic, "fetch_add", |at, by| at.fetch_add(by as _, SeqCst).into());
        define_atomics!($bits, $atomic, "fetch_sub", |at, by| at.fetch_sub(by as _, SeqCst).into());
        define_atomics!($bits, $atomic, "fetch_and", |at, by| at.fetch_and(by as _, SeqCst).into());
        define_atomics!($bits, $atomic, "fetch_or", |at, by| at.fetch_or(by as _, SeqCst).into());
        define_atomics!($bits, $atomic, "fetch_xor", |at, by| at.fetch_xor(by as _, SeqCst).into());
        define_atomics!($bits, $atomic, "fetch_nand", |at, by| at.fetch_nand(by as _, SeqCst).into());
        define_atomics!($bits, $atomic, "compare_exchange_val", |at, old, new| {
            at.compare_exchange(old as _, new as _, SeqCst, SeqCst).unwrap_or_else(|found| found).into()
        });
    };
    ($bits:literal, $atomic:ty, $name:literal, |$at:ident $(, $operand:ident)*| $result:expr) => {
        const _: () = {
            #[export_name = concat!("__tsan_atomic", $bits, "_", $name)]
            unsafe extern "C" fn operation($at: &$atomic $(, $operand: u64)*) -> u64 {
                if let Some(on_atomic) = LISTENERS.on_atomic {
                    on_atomic();
                }
                $result
            }
        };
    };
}

define_atomics!("8", AtomicU8);
define_atomics!("16", AtomicU16);
define_atomics!("32", AtomicU32);
define_atomics!("64", AtomicU64);

#[no_mangle]
extern "C" fn __tsan_atomic_thread_fence() {
    fence(SeqCst);
}

/// This needs no body, because the opaque call already stops the compiler from reordering.
#[no_mangle]
extern "C" fn __tsan_atomic_signal_fence() {}
