//! The shim's interface to the program, libc and the kernel. All of the shim's `unsafe` code is in this module.

mod allocator;
mod descriptors;
mod exports;
mod gate;
mod hooks;
pub mod images;
pub mod kernel;
mod originals;
pub mod process;
pub mod signals;
mod start;
pub mod state;
pub mod symbols;
mod system_calls;
mod threads;
mod time;
pub mod unwind;
