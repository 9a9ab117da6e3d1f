//! The shim's side of the hooks that the compiler inserts into the user's crates. `../hooks.rs` is the program's
//! side.

use super::{gate, images};
use crate::pauses::{self, Site};
use crate::polling::{self, Work};
use crate::recording;

#[repr(C)]
struct Listeners {
    on_block: Option<extern "C" fn(usize)>,
    on_atomic: Option<extern "C" fn()>,
}

#[no_mangle]
extern "C" fn glomers_attach_hooks(listeners: &mut Listeners) {
    let Some(_entry) = gate::enter() else { return };
    listeners.on_atomic = Some(on_atomic);
    if recording::is_on() {
        listeners.on_block = Some(on_block);
    }
}

extern "C" fn on_atomic() {
    if let Some(_entry) = gate::enter() {
        pauses::pass_site(Site::Atomic);
        polling::spend(Work::Atomic);
    }
}

/// Returns early for the many blocks that we do not record. Entering the shim would be slow, and the watchdog in
/// `signals.rs` would mistake it for progress.
extern "C" fn on_block(return_address: usize) {
    let offset = return_address.wrapping_sub(images::executable().base);
    if !recording::wants_block(offset) {
        return;
    }
    if let Some(_entry) = gate::enter() {
        recording::add_block(offset);
    }
}
