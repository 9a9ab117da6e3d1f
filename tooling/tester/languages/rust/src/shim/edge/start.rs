//! The shim's entry point, which the loader calls before any code of the executable.

use std::ffi::{c_char, c_int};

use super::{allocator, gate, kernel, process, signals};
use crate::settings::Settings;
use crate::{fork_server, node, recording, turns, unsupported};

#[used]
#[link_section = ".init_array"]
static CONSTRUCTOR: unsafe extern "C" fn(c_int, *const *const c_char) = start;

/// Runs the fork server. Returns only in a forked node, at the start of its first turn.
unsafe extern "C" fn start(_count: c_int, arguments: *const *const c_char) {
    let Some(settings) = Settings::read() else { return };
    // SAFETY: glibc passes `argv` to each constructor.
    unsafe { process::restart_at_fixed_addresses(arguments) };
    Settings::hide();
    // Print a panic on one line, because the simulator quotes only the last line of a failed server's stderr.
    std::panic::set_hook(Box::new(|panic| eprintln!("the shim {}", panic.to_string().replace('\n', " "))));
    if let Err(error) = allocator::map_heap() {
        eprintln!("the addresses for its heap cannot be reserved: {error}");
        kernel::exit();
    }
    if settings.records {
        recording::turn_on();
    }

    let identity = fork_server::serve();

    node::create(identity, &settings);
    node::with(turns::await_turn);
    signals::install();
    if let Err(error) = process::confine() {
        unsupported::give_up(&format!("runs on a kernel that refuses a seccomp filter ({error})"));
    }
    gate::set_in_program(true);
}
