//! A binary semaphore that lets only one thread run at a time. Each thread has its own `Baton`, and blocks in `take`
//! until the previously running thread calls `give`.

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
