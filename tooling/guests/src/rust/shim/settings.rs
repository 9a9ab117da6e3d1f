//! The variables that `rust/run/rust-guest.ts` sets for the shim.

use std::env;

const SENDERS: &str = "GLOMERS_SHIM_SENDERS";
const LOCK_HOOK: &str = "GLOMERS_SHIM_LOCK_HOOK";

/// The offsets of two private symbols of std in the executable.
pub struct LockHook {
    pub panic_count: usize,
    pub slow_path: usize,
}

pub struct Settings {
    /// Whether to find the stack behind each message, which is slow.
    pub notes_senders: bool,
    pub lock_hook: Option<LockHook>,
}

impl Settings {
    /// Returns `None` if the simulator has not started this process.
    pub fn read() -> Option<Self> {
        Some(Self { notes_senders: env::var(SENDERS).ok()? == "1", lock_hook: read_lock_hook() })
    }

    /// Leaves the environment that the program would have had without the shim.
    pub fn hide() {
        for name in [SENDERS, LOCK_HOOK, "LD_PRELOAD"] {
            env::remove_var(name);
        }
    }
}

fn read_lock_hook() -> Option<LockHook> {
    let text = env::var(LOCK_HOOK).ok()?;
    let (panic_count, slow_path) = text.split_once(' ')?;
    Some(LockHook { panic_count: panic_count.parse().ok()?, slow_path: slow_path.parse().ok()? })
}
