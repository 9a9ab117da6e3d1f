//! A node for Maelstrom's workloads g-counter and pn-counter.
use node::{unknown, Node};
use serde_json::json;
use std::sync::Mutex;

fn main() {
    let node = Node::init();
    // Handlers run concurrently, so the state needs a lock.
    let total = Mutex::new(0);
    node.serve(|body, _| match body["type"].as_str().unwrap() {
        "add" => {
            *total.lock().unwrap() += body["delta"].as_i64().unwrap();
            node.send_to_peers(json!({ "type": "gossip", "delta": body["delta"] }));
            Ok(Some(json!({ "type": "add_ok" })))
        }
        "gossip" => {
            *total.lock().unwrap() += body["delta"].as_i64().unwrap();
            Ok(None)
        }
        "read" => {
            let total = total.lock().unwrap();
            Ok(Some(json!({ "type": "read_ok", "value": *total })))
        }
        _ => unknown(body),
    });
}
