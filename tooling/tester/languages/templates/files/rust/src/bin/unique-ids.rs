//! A node for Maelstrom's workload unique-ids.
use node::{unknown, Node};
use serde_json::json;
use std::sync::Mutex;

fn main() {
    let node = Node::init();
    // Handlers run concurrently, so the state needs a lock.
    let count = Mutex::new(0);
    node.serve(|body, _| match body["type"].as_str().unwrap() {
        "generate" => {
            let mut count = count.lock().unwrap();
            *count += 1;
            let id = format!("{}-{count}", node.id);
            Ok(Some(json!({ "type": "generate_ok", "id": id })))
        }
        _ => unknown(body),
    });
}
