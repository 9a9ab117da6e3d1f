//! The right to run. Each thread sleeps on its own `Baton` until another thread gives it that right.

use std::sync::atomic::{AtomicU32, Ordering};

use crate::edge::{kernel, signals};

#[derive(Default)]
pub struct Baton {
    is_given: AtomicU32,
}

impl Baton {
    pub fn give(&self) {
        self.is_given.store(1, Ordering::Release);
        kernel::futex_wake(&self.is_given);
    }

    pub fn take(&self) {
        while self.is_given.swap(0, Ordering::Acquire) == 0 {
            kernel::futex_wait(&self.is_given, 0);
        }
        signals::note_running_thread();
    }
}
