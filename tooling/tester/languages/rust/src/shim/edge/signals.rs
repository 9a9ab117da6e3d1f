//! Handles the signals of a node: the filter's traps, the watchdog's ticks, and those that end the program.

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

/// The watchdog counts the process's CPU time, so a busy machine does not set it off.
const TICK: Timeval = Timeval { seconds: 0, microseconds: 500_000 };

/// The hooks slow a computation: about 4 times in a debug build, and 30 times if it would have been vectorised.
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
    // A handler may cause a trap itself.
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

/// The filter has stopped a system call. The signal is synchronous, so the handler may do all that a function may.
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

/// A loop without any call, as on an atomic or on `try_recv`, would keep the baton from the thread that it waits for.
extern "C" fn on_tick(_signal: c_int, _info: usize, _context: *mut Context) {
    static SILENT_TICKS: AtomicUsize = AtomicUsize::new(0);
    if gate::take_progress() {
        SILENT_TICKS.store(0, Ordering::Relaxed);
    } else if SILENT_TICKS.fetch_add(1, Ordering::Relaxed) + 1 >= MAX_SILENT_TICKS {
        interrupt_running_thread();
    }
}

/// Comes from `on_tick`, or from the simulator if the process sleeps within a turn. Any thread may get it.
extern "C" fn on_stall(_signal: c_int, _info: usize, _context: *mut Context) {
    if get_own_thread() != RUNNING_THREAD.load(Ordering::Relaxed) {
        return interrupt_running_thread();
    }
    // The thread was in the program's code, so it holds no lock of the shim or of libc's allocator.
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

/// Rust aborts with this instruction where it cannot call libc.
extern "C" fn on_illegal_instruction(signal: c_int, _info: usize, _context: *mut Context) {
    match gate::enter() {
        Some(_entry) => die(signal),
        None => kernel::exit(),
    }
}

/// libc's version may block all signals, and so the filter's. If the shim itself aborts, the simulator loses the
/// process, and does not blame the node.
#[no_mangle]
extern "C" fn abort() -> ! {
    match gate::enter() {
        Some(_entry) => die(SIGABRT),
        None => kernel::exit(),
    }
}

/// std reports a stack overflow from a handler on a stack that is too small for the shim. Only one thread runs, so all
/// can share a larger one.
#[no_mangle]
unsafe extern "C" fn sigaltstack(new: Option<&SignalStack>, old: *mut SignalStack) -> c_int {
    static START: OnceLock<usize> = OnceLock::new();
    let _entry = gate::enter();
    let start = *START.get_or_init(|| vec![0_u8; SIGNAL_STACK_BYTES].leak().as_mut_ptr() as usize);
    let shared = new.map(|new| SignalStack { start, flags: new.flags, size: SIGNAL_STACK_BYTES });
    // SAFETY: The type is that of libc's function, the shared stack is never freed, and the caller vouches for `old`.
    unsafe { original!(sigaltstack: fn(Option<&SignalStack>, *mut SignalStack) -> c_int)(shared.as_ref(), old) }
}
