//! The same as `chatter.py`, in Rust.
use node::Node;
use serde_json::{json, Value};
use std::time::Duration;

fn main() {
    let arguments: Vec<u32> = std::env::args().skip(1).map(|word| word.parse().unwrap()).collect();
    let [rounds, size, wakeups] = arguments[..] else { panic!("expected ROUNDS SIZE WAKEUPS") };
    let logs: Value = (0..size).map(|key| (format!("k{key}"), json!([1, 2, 3, 4]))).collect();
    let node = Node::init();
    if wakeups > 0 {
        node.every(Duration::from_secs(1) / wakeups, || Ok(()));
    }
    let kv = node.kv("lin-kv");
    node.serve(|body, _| {
        for _ in 0..rounds {
            kv.write("logs", logs.clone())?;
            kv.read("logs")?;
        }
        Ok(Some(json!({ "type": "echo_ok", "echo": body["echo"] })))
    });
}
