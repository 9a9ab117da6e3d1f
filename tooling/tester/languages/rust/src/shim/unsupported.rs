//! Reports operations that virtual time does not support.
//!
//! An `action` is a verb phrase such as "opens a socket". The simulator puts the node's name before it.

use crate::numbers::*;
use crate::protocol::Item;
use crate::{node, stacks};

pub const STARTS_PROCESS: &str = "starts a process";
pub const HANDLES_STREAM: &str = "polls, copies or closes a standard stream";

/// The value of `GLOMERS_DATA_DIR`. No such folder exists.
const DATA_DIRECTORY: &str = "/glomers-data";

/// Ends the run before the action takes effect. We do not return an error code, because the program could ignore it.
pub fn give_up(action: &str) -> ! {
    node::with(|node| {
        let stack = stacks::capture(node);
        node.finish("unsupported", &[Item::Bytes(action.as_bytes()), Item::Number(stack)])
    })
}

/// Reports that virtual time may behave unlike real time. The run continues, but a failure will not count.
pub fn report_divergence(action: &str) {
    node::with(|node| {
        let stack = stacks::capture(node);
        node.effects.add("divergence", &[Item::Bytes(action.as_bytes()), Item::Number(stack)]);
    });
}

/// Gives up at a system call that is neither emulated nor known to be harmless.
pub fn refuse_call(number: i64) -> ! {
    give_up(match number {
        SYS_SOCKET => "opens a socket",
        SYS_PIPE | SYS_PIPE2 => "opens a pipe",
        SYS_CLONE | SYS_CLONE3 | SYS_FORK | SYS_VFORK | SYS_EXECVE => STARTS_PROCESS,
        SYS_MKDIR | SYS_RENAME | SYS_UNLINK | SYS_UNLINKAT => "changes files",
        SYS_TIMERFD_CREATE => "uses a timer of the kernel, as smol and async-std do",
        _ => give_up(&format!("makes Linux's system call {number}")),
    })
}

/// Gives up if a real process would find something else at this path.
pub fn check_path(path: &str) {
    if path.starts_with(DATA_DIRECTORY) {
        give_up("uses its data directory");
    }
}

/// Gives up unless the program only reads an ordinary file.
pub fn check_open(path: &str, flags: i32) {
    if path == "/dev/null" {
        return;
    }
    check_path(path);
    if flags & (O_ACCMODE | O_CREAT | O_TRUNC) != 0 {
        give_up(&format!("writes to the file {path}"));
    }
    let is_device = path.starts_with("/dev/") || path.starts_with("/proc/self/fd/");
    if is_device {
        give_up(&format!("opens {path}"));
    }
}
