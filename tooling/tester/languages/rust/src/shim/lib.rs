//! Runs an unmodified Rust program in virtual time. This library is preloaded into the program, and emulates the
//! system calls that block, read a clock, draw random bytes or use a standard stream.
//!
//! The program's threads are real, but only the one that holds the *baton* runs. When all of them are blocked, the
//! node's *turn* ends, and the simulator continues. A seeded random generator chooses among the ready threads, so the
//! seed determines the run.
//!
//! `README.md` explains the design, and `host/src/process/protocol.ts` defines the protocol. Start reading at
//! `turns.rs`.
#![deny(unsafe_code, unsafe_op_in_unsafe_fn)]

#[cfg(not(all(target_arch = "x86_64", target_os = "linux", target_env = "gnu")))]
compile_error!("the shim supports only Linux with glibc on x86-64");

#[allow(unsafe_code)]
mod edge;

mod affinity;
mod baton;
mod channel;
mod clocks;
mod filter;
mod fork_server;
mod heap;
mod idling;
mod inspection;
mod node;
mod numbers;
mod pauses;
mod polling;
mod protocol;
mod random;
mod recording;
mod scheduler;
mod senders;
mod settings;
mod stacks;
mod streams;
mod turns;
mod unsupported;
