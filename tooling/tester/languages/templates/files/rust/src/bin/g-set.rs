//! A node for Maelstrom's workload g-set.
use node::{unknown, Node};
use serde_json::json;
use std::sync::Mutex;

fn main() {
    let node = Node::init();
    // Handlers run concurrently, so the state needs a lock.
    let elements = Mutex::new(vec![]);
    node.serve(|body, _| match body["type"].as_str().unwrap() {
        "add" => {
            elements.lock().unwrap().push(body["element"].clone());
            node.send_to_peers(json!({ "type": "gossip", "element": body["element"] }));
            Ok(Some(json!({ "type": "add_ok" })))
        }
        "gossip" => {
            elements.lock().unwrap().push(body["element"].clone());
            Ok(None)
        }
        "read" => {
            let elements = elements.lock().unwrap();
            Ok(Some(json!({ "type": "read_ok", "value": *elements })))
        }
        _ => unknown(body),
    });
}
