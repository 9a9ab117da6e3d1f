//! A node that fails challenge 3c: it sends each value to every peer only once.
use node::{unknown, Node};
use serde_json::json;
use std::sync::Mutex;

fn main() {
    let node = Node::init();
    // Handlers run concurrently, so the state needs a lock.
    let messages = Mutex::new(vec![]);
    node.serve(|body, _| match body["type"].as_str().unwrap() {
        "broadcast" => {
            messages.lock().unwrap().push(body["message"].clone());
            node.send_to_peers(json!({ "type": "gossip", "message": body["message"] }));
            Ok(Some(json!({ "type": "broadcast_ok" })))
        }
        "gossip" => {
            messages.lock().unwrap().push(body["message"].clone());
            Ok(None)
        }
        "read" => Ok(Some(json!({ "type": "read_ok", "messages": *messages.lock().unwrap() }))),
        "topology" => Ok(Some(json!({ "type": "topology_ok" }))),
        _ => unknown(body),
    });
}
