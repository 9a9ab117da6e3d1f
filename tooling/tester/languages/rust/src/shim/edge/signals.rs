//! Handles a node's signals: traps from the seccomp filter, watchdog ticks, and fatal signals.
//!
//! The watchdog detects a thread that loops without ever calling the shim. We cannot preempt such a thread, so it
//! would keep the baton forever.

use std::cell::Cell;
use std::ffi::c_int;
use std::ptr;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::OnceLock;

use super::originals::original;
use super::time::Timeval;
use super::{gate, kernel, system_calls};
use crate::numbers::*;
use crate::protocol::Item;
use crate::{node, unsupported};

/// The watchdog's interval. It is measured in the process's CPU time, so a busy machine cannot trigger the watchdog.
const TICK: Timeval = Timeval { seconds: 0, microseconds: 500_000 };

/// The watchdog fires after this many ticks without a call to the shim. The limit is generous, because the hooks slow
/// computation down: about 4 times in a debug build, and 30 times for code that would have been vectorised.
const MAX_SILENT_TICKS: usize = 16;

const FATAL_SIGNALS: [(c_int, &str); 4] =
    [(SIGILL, "SIGILL"), (SIGABRT, "SIGABRT"), (SIGKILL, "SIGKILL"), (SIGTERM, "SIGTERM")];
const SIGNALS_ITSELF: &str = "sends itself a signal";

const SIGNAL_STACK_BYTES: usize = 256 << 10;

const ITIMER_PROF: c_int = 2;
const SIG_DFL: usize = 0;
const SA_SIGINFO: c_int = 0x4;
const SA_RESTART: c_int = 0x1000_0000;
const SA_NODEFER: c_int = 0x4000_0000;

/// libc's `struct sigaction`.
#[repr(C)]
#[derive(Default)]
struct Action {
    handler: usize,
    mask: [u64; 16],
    flags: c_int,
    restorer: usize,
}

/// `stack_t`.
#[repr(C)]
struct SignalStack {
    start: usize,
    flags: c_int,
    size: usize,
}

/// The start of `ucontext_t`, up to the last register that a system call uses.
#[repr(C)]
struct Context {
    flags: usize,
    link: usize,
    stack: SignalStack,
    r8: usize,
    r9: usize,
    r10: usize,
    r11_to_r15: [usize; 5],
    rdi: usize,
    rsi: usize,
    rbp: usize,
    rbx: usize,
    rdx: usize,
    rax: usize,
}

type Handler = unsafe extern "C" fn(c_int, usize, *mut Context);

extern "C" {
    fn sigaction(signal: c_int, new: Option<&Action>, old: Option<&mut Action>) -> c_int;
    fn setitimer(which: c_int, interval_and_start: &[Timeval; 2], old: *mut Timeval) -> c_int;
}

/// The kernel's id of the thread that holds the baton.
static RUNNING_THREAD: AtomicUsize = AtomicUsize::new(0);

thread_local! {
    static OWN_THREAD: Cell<usize> = const { Cell::new(0) };
}

pub fn install() {
    note_running_thread();
    handle(SIGSYS, on_trap);
    handle(SIGPROF, on_tick);
    handle(SIGURG, on_stall);
    handle(SIGILL, on_illegal_instruction);
    // SAFETY: The old value may be null.
    unsafe { setitimer(ITIMER_PROF, &[TICK, TICK], ptr::null_mut()) };
}

pub fn note_running_thread() {
    RUNNING_THREAD.store(get_own_thread(), Ordering::Relaxed);
}

/// Emulates a signal that the program sends to itself.
pub fn raise(signal: c_int) -> ! {
    let mut action = Action::default();
    // SAFETY: This only reads the action.
    unsafe { sigaction(signal, None, Some(&mut action)) };
    if action.handler != SIG_DFL {
        unsupported::give_up(SIGNALS_ITSELF);
    }
    die(signal)
}

fn die(signal: c_int) -> ! {
    let Some((_, name)) = FATAL_SIGNALS.iter().find(|(number, _)| *number == signal) else {
        unsupported::give_up(SIGNALS_ITSELF)
    };
    node::with(|node| node.finish("signal", &[Item::Bytes(name.as_bytes())]))
}

fn handle(signal: c_int, handler: Handler) {
    // Use SA_NODEFER, because a handler may itself make a system call that traps.
    let flags = SA_SIGINFO | SA_RESTART | SA_NODEFER;
    let action = Action { handler: handler as usize, flags, ..Action::default() };
    // SAFETY: The handler has the type that SA_SIGINFO asks for.
    unsafe { sigaction(signal, Some(&action), None) };
}

fn get_own_thread() -> usize {
    OWN_THREAD.with(|thread| {
        if thread.get() == 0 {
            // SAFETY: The call takes no argument.
            thread.set(unsafe { kernel::call(SYS_GETTID, &[]) }.expect("gettid cannot fail"));
        }
        thread.get()
    })
}

/// Handles a system call that the filter trapped. The signal is synchronous, so this handler need not be
/// async-signal-safe.
unsafe extern "C" fn on_trap(_signal: c_int, _info: usize, context: *mut Context) {
    // SAFETY: The kernel passes the registers of the call, and restores them from here.
    let context = unsafe { &mut *context };
    let arguments = [context.rdi, context.rsi, context.rdx, context.r10, context.r8, context.r9];
    // SAFETY: The interrupted code meant these arguments for the kernel.
    context.rax = match unsafe { system_calls::dispatch(context.rax as i64, arguments) } {
        Ok(result) => result,
        Err(errno) => -errno as usize,
    };
}

/// Handles a watchdog tick. Interrupts the running thread if it has not called the shim for `MAX_SILENT_TICKS`.
extern "C" fn on_tick(_signal: c_int, _info: usize, _context: *mut Context) {
    static SILENT_TICKS: AtomicUsize = AtomicUsize::new(0);
    if gate::take_progress() {
        SILENT_TICKS.store(0, Ordering::Relaxed);
    } else if SILENT_TICKS.fetch_add(1, Ordering::Relaxed) + 1 >= MAX_SILENT_TICKS {
        interrupt_running_thread();
    }
}

/// Handles SIGURG, which means that the node is stuck. `on_tick` sends it, and so does the simulator if the process
/// blocks during a turn. Any thread may receive the signal, and forwards it to the running one.
extern "C" fn on_stall(_signal: c_int, _info: usize, _context: *mut Context) {
    if get_own_thread() != RUNNING_THREAD.load(Ordering::Relaxed) {
        return interrupt_running_thread();
    }
    // Give up only if the thread was running the program's code. It then holds no lock of the shim or of libc's
    // allocator.
    if let Some(_entry) = gate::enter() {
        unsupported::give_up("loops without any call");
    }
}

fn interrupt_running_thread() {
    let thread = RUNNING_THREAD.load(Ordering::Relaxed);
    // SAFETY: The calls take no pointer.
    let _ = unsafe {
        kernel::call(SYS_GETPID, &[]).and_then(|pid| kernel::call(SYS_TGKILL, &[pid, thread, SIGURG as usize]))
    };
}

/// Handles SIGILL. Rust aborts with an illegal instruction where it cannot call libc's `abort`.
extern "C" fn on_illegal_instruction(signal: c_int, _info: usize, _context: *mut Context) {
    match gate::enter() {
        Some(_entry) => die(signal),
        None => kernel::exit(),
    }
}

/// Replaces libc's `abort`, which may block all signals, including the filter's SIGSYS. If the shim itself aborts, we
/// exit without a reply, so the simulator does not blame the node.
#[no_mangle]
extern "C" fn abort() -> ! {
    match gate::enter() {
        Some(_entry) => die(SIGABRT),
        None => kernel::exit(),
    }
}

/// Substitutes a larger signal stack. std's stack overflow handler runs on this stack, and the one that std allocates
/// is too small for the shim. All threads can share ours, because only one runs at a time.
#[no_mangle]
unsafe extern "C" fn sigaltstack(new: Option<&SignalStack>, old: *mut SignalStack) -> c_int {
    static START: OnceLock<usize> = OnceLock::new();
    let _entry = gate::enter();
    let start = *START.get_or_init(|| vec![0_u8; SIGNAL_STACK_BYTES].leak().as_mut_ptr() as usize);
    let shared = new.map(|new| SignalStack { start, flags: new.flags, size: SIGNAL_STACK_BYTES });
    // SAFETY: The type is that of libc's function, the shared stack is never freed, and the caller vouches for `old`.
    unsafe { original!(sigaltstack: fn(Option<&SignalStack>, *mut SignalStack) -> c_int)(shared.as_ref(), old) }
}
