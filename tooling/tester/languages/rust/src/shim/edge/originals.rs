//! Finds libc's own version of a function that the shim replaces.

use std::sync::atomic::{AtomicUsize, Ordering};

use super::gate;

const RTLD_NEXT: isize = -1;

extern "C" {
    fn dlsym(handle: isize, name: *const u8) -> usize;
}

/// Evaluates to libc's function of this name. Use it in an `unsafe` block, because the given type is not checked.
macro_rules! original {
    ($name:ident: fn($($parameter:ty),*) -> $result:ty) => {{
        static ADDRESS: std::sync::atomic::AtomicUsize = std::sync::atomic::AtomicUsize::new(0);
        let address = $crate::edge::originals::look_up(concat!(stringify!($name), "\0"), &ADDRESS);
        std::mem::transmute::<usize, unsafe extern "C" fn($($parameter),*) -> $result>(address)
    }};
}

pub(super) use original;

pub fn look_up(name: &str, cache: &AtomicUsize) -> usize {
    if cache.load(Ordering::Relaxed) == 0 {
        assert!(name.ends_with('\0'));
        let _entry = gate::enter();
        // SAFETY: The name is a C string.
        let address = unsafe { dlsym(RTLD_NEXT, name.as_ptr()) };
        assert!(address != 0, "libc has no {name}");
        cache.store(address, Ordering::Relaxed);
    }
    cache.load(Ordering::Relaxed)
}
