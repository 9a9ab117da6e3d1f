//! Replaces the pthread functions that start and join threads, so that our scheduler controls every thread.
//!
//! We run libc's originals as shim code, so that their allocations bypass the program's heap and preemption sites.
//! Those allocations are nondeterministic: whether libc can reuse a stack depends on how far an exiting thread has
//! got.

use std::ffi::{c_int, c_void};
use std::sync::{Arc, OnceLock};

use super::gate;
use super::originals::original;
use crate::baton::Baton;
use crate::pauses::{self, Site};
use crate::polling::{self, Work};
use crate::{turns, unsupported};

type Pointer = *mut c_void;
type ThreadFunction = unsafe extern "C" fn(Pointer) -> Pointer;

/// Added to each thread's stack. The shim and its signal handlers run on that stack, which the program may have sized
/// tightly.
const EXTRA_STACK_BYTES: usize = 64 << 10;

/// How many passes libc makes over a thread's key destructors: `PTHREAD_DESTRUCTOR_ITERATIONS`.
const DESTRUCTOR_ROUNDS: usize = 4;

extern "C" {
    fn pthread_key_create(key: &mut u32, destructor: extern "C" fn(usize)) -> c_int;
    fn pthread_setspecific(key: u32, value: usize) -> c_int;
    fn pthread_attr_getstacksize(attributes: Pointer, size: &mut usize) -> c_int;
    fn pthread_attr_setstacksize(attributes: Pointer, size: usize) -> c_int;
}

struct Launch {
    baton: Arc<Baton>,
    function: ThreadFunction,
    argument: Pointer,
}

#[no_mangle]
unsafe extern "C" fn pthread_create(
    handle: *mut usize,
    attributes: Pointer,
    function: ThreadFunction,
    argument: Pointer,
) -> c_int {
    // SAFETY: The type is that of libc's function.
    let create = unsafe { original!(pthread_create: fn(*mut usize, Pointer, ThreadFunction, Pointer) -> c_int) };
    let _entry = gate::enter().expect("only a node's program starts threads");
    let baton = Arc::new(Baton::default());
    let launch = Box::new(Launch { baton: Arc::clone(&baton), function, argument });
    // SAFETY: The caller vouches for the handle and the attributes, and `run_thread` gets the box that it expects.
    let error = unsafe {
        with_larger_stack(attributes, || create(handle, attributes, run_thread, Box::into_raw(launch).cast()))
    };
    if error != 0 {
        // Do not blame the node. All nodes share one thread limit, and threads may accumulate differently than in
        // real time.
        unsupported::give_up("starts more threads than the machine allows");
    }
    // SAFETY: libc has stored the handle.
    turns::add_thread(unsafe { *handle }, baton);
    pauses::pass_site(Site::Call);
    polling::spend(Work::Handoff);
    0
}

#[no_mangle]
unsafe extern "C" fn pthread_join(handle: usize, result: Pointer) -> c_int {
    let entry = gate::enter();
    if entry.is_some() {
        turns::join_thread(handle);
    }
    // SAFETY: The type is that of libc's function, whose contract the caller keeps.
    unsafe { original!(pthread_join: fn(usize, Pointer) -> c_int)(handle, result) }
}

#[no_mangle]
unsafe extern "C" fn pthread_detach(handle: usize) -> c_int {
    let _entry = gate::enter();
    // SAFETY: The type is that of libc's function, whose contract the caller keeps.
    unsafe { original!(pthread_detach: fn(usize) -> c_int)(handle) }
}

/// Runs libc's version as shim code. For the main thread, it parses `/proc/self/maps`, so its allocations depend on
/// the lengths of paths.
#[no_mangle]
pub unsafe extern "C" fn pthread_getattr_np(handle: usize, attributes: Pointer) -> c_int {
    let _entry = gate::enter();
    // SAFETY: The type is that of libc's function, whose contract the caller keeps.
    unsafe { original!(pthread_getattr_np: fn(usize, Pointer) -> c_int)(handle, attributes) }
}

/// # Safety
/// The attributes must be null or initialised.
unsafe fn with_larger_stack(attributes: Pointer, create: impl FnOnce() -> c_int) -> c_int {
    if attributes.is_null() {
        return create();
    }
    let mut size = 0;
    // SAFETY: The caller vouches for the attributes.
    unsafe {
        pthread_attr_getstacksize(attributes, &mut size);
        pthread_attr_setstacksize(attributes, size + EXTRA_STACK_BYTES);
        let error = create();
        pthread_attr_setstacksize(attributes, size);
        error
    }
}

/// # Safety
/// The argument must come from `Box::<Launch>::into_raw`.
unsafe extern "C" fn run_thread(launch: Pointer) -> Pointer {
    // SAFETY: The caller has given up the box.
    let Launch { baton, function, argument } = *unsafe { Box::from_raw(launch.cast::<Launch>()) };
    baton.take();
    drop(baton);
    request_destructor(1);
    gate::set_in_program(true);
    // SAFETY: The program has asked for this call.
    unsafe { function(argument) }
}

/// Passes the baton on in libc's last pass over the destructors. The thread must keep it until then, because the
/// destructors of thread-locals run after the thread's function, and may wake other threads.
extern "C" fn on_destructor_round(round: usize) {
    if round < DESTRUCTOR_ROUNDS {
        return request_destructor(round + 1);
    }
    gate::set_in_program(false);
    turns::end_thread();
}

fn request_destructor(round: usize) {
    static KEY: OnceLock<u32> = OnceLock::new();
    let key = KEY.get_or_init(|| {
        let mut key = 0;
        // SAFETY: The destructor accepts any value.
        assert_eq!(unsafe { pthread_key_create(&mut key, on_destructor_round) }, 0);
        key
    });
    // SAFETY: The key exists, and its value is never used as a pointer.
    unsafe { pthread_setspecific(*key, round) };
}
