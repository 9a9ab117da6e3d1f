//! A node for challenge 3c: it sends each value to every peer until that acknowledges it.
use node::{unknown, Node};
use serde_json::json;
use std::collections::BTreeSet;
use std::sync::Mutex;
use std::thread;
use std::time::Duration;

fn deliver(node: &Node, peer: &str, value: i64) {
    let gossip = json!({ "type": "gossip", "message": value });
    while node.rpc(peer, gossip.clone(), Duration::from_secs(1)).is_err() {}
}

fn main() {
    let node = Node::init();
    let values = Mutex::new(BTreeSet::new());
    node.serve(|body, _| match body["type"].as_str().unwrap() {
        "broadcast" => {
            let value = body["message"].as_i64().unwrap();
            values.lock().unwrap().insert(value);
            for peer in &node.peers {
                thread::spawn(move || deliver(node, peer, value));
            }
            Ok(Some(json!({ "type": "broadcast_ok" })))
        }
        "gossip" => {
            values.lock().unwrap().insert(body["message"].as_i64().unwrap());
            Ok(Some(json!({ "type": "gossip_ok" })))
        }
        "read" => Ok(Some(json!({ "type": "read_ok", "messages": *values.lock().unwrap() }))),
        "topology" => Ok(Some(json!({ "type": "topology_ok" }))),
        _ => unknown(body),
    });
}
