//! Pins the simulator's thread and the nodes to one CPU core, at the request of `host/src/process/shared-core.ts`.

use std::fs;

use crate::edge::kernel::{self, CoreSet};
use crate::protocol::Placement;

/// The index of `processor` among the fields after the thread's name, in proc_pid_stat(5).
const PROCESSOR_FIELD: usize = 36;

/// Pins the threads to the simulator's current core, or unpins them. Errors are ignored, because pinning is only an
/// optimization. A sandbox may forbid it, or a thread may just have exited.
pub fn apply(placement: &Placement) {
    let Some(cores) = choose_cores(placement) else { return };
    let node_threads = placement.node_pids.iter().flat_map(|&pid| list_threads(pid));
    for thread in node_threads.chain([placement.simulator_thread]) {
        let _ = kernel::set_affinity(thread, &cores);
    }
}

fn choose_cores(&Placement { is_pinned, simulator_pid, simulator_thread, .. }: &Placement) -> Option<CoreSet> {
    if !is_pinned {
        // The simulator's main thread is never pinned, so copy its affinity.
        return kernel::get_affinity(simulator_pid).ok();
    }
    let stat = fs::read_to_string(format!("/proc/{simulator_pid}/task/{simulator_thread}/stat")).ok()?;
    let (_, fields) = stat.rsplit_once(')')?;
    let latest_core: usize = fields.split_whitespace().nth(PROCESSOR_FIELD)?.parse().ok()?;
    let mut cores: CoreSet = [0; kernel::CORE_SET_BYTES];
    *cores.get_mut(latest_core / 8)? = 1 << (latest_core % 8);
    Some(cores)
}

fn list_threads(pid: i64) -> impl Iterator<Item = i64> {
    let entries = fs::read_dir(format!("/proc/{pid}/task")).into_iter().flatten();
    entries.filter_map(|entry| entry.ok()?.file_name().to_str()?.parse().ok())
}
