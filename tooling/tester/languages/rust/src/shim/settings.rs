//! The variables that `worker.ts` sets for the shim.

use std::env;

const SENDERS: &str = "GLOMERS_SHIM_SENDERS";
const RECORDS: &str = "GLOMERS_SHIM_RECORDS";

pub struct Settings {
    /// Whether to find the stack behind each message, which is slow.
    pub notes_senders: bool,
    /// Whether to report the basic blocks that the threads execute.
    pub records: bool,
}

impl Settings {
    /// Returns `None` if the simulator has not started this process.
    pub fn read() -> Option<Self> {
        Some(Self { notes_senders: env::var(SENDERS).ok()? == "1", records: env::var(RECORDS).ok()? == "1" })
    }

    /// Removes our variables, so that the program sees the environment that it would have without the shim.
    pub fn hide() {
        for name in [SENDERS, RECORDS, "LD_PRELOAD"] {
            env::remove_var(name);
        }
    }
}
