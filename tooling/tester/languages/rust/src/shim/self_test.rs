//! An echo node that calls each blocking API that the shim emulates. Each reply takes 0.4 s. This is a separate
//! program, and not part of the shim.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{mpsc, Condvar, Mutex};
use std::thread;
use std::time::{Duration, Instant, SystemTime};

const WAIT: Duration = Duration::from_millis(100);

fn wait() {
    let start = Instant::now();
    let wall_start = SystemTime::now();
    thread::sleep(WAIT);
    let (_sender, receiver) = mpsc::channel::<()>();
    assert!(receiver.recv_timeout(WAIT).is_err());
    let lock = Mutex::new(());
    drop(Condvar::new().wait_timeout_while(lock.lock().unwrap(), WAIT, |_| true));
    let is_done = AtomicBool::new(false);
    thread::scope(|scope| {
        scope.spawn(|| {
            thread::sleep(WAIT);
            is_done.store(true, Ordering::SeqCst);
        });
        // This tests the atomic hook, because nothing else can preempt this loop.
        while cfg!(has_hooks) && !is_done.load(Ordering::SeqCst) {}
    });
    thread::spawn(|| {}).join().unwrap();
    assert!(start.elapsed() >= 3 * WAIT, "the clock has not followed the waits");
    assert!(wall_start.elapsed().unwrap() >= 3 * WAIT, "the wall clock has not followed the waits");
}

/// Returns the JSON of a field. The workload's strings have no comma or brace.
fn find_field<'a>(message: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = message.split_once(&format!("\"{name}\":"))?;
    rest.split([',', '}']).next()
}

fn main() {
    for line in std::io::stdin().lines() {
        let request = line.unwrap();
        let fields = match find_field(&request, "echo") {
            Some(echo) => {
                wait();
                format!(r#""type":"echo_ok","echo":{echo}"#)
            }
            None => r#""type":"init_ok""#.to_string(),
        };
        let [src, dest, id] = ["dest", "src", "msg_id"].map(|name| find_field(&request, name).unwrap());
        println!(r#"{{"src":{src},"dest":{dest},"body":{{"in_reply_to":{id},{fields}}}}}"#);
    }
}
