//! The edge between the shim and the program, libc and the kernel. No other module has `unsafe` code.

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
