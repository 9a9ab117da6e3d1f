//! A node for Maelstrom's workload txn-list-append.
use node::{unknown, Node};
use serde_json::{json, Value};
use std::collections::HashMap;
use std::sync::Mutex;

fn main() {
    let node = Node::init();
    // Handlers run concurrently, so the state needs a lock.
    let store = Mutex::new(HashMap::<String, Value>::new());
    node.serve(|body, _| match body["type"].as_str().unwrap() {
        "txn" => {
            let mut store = store.lock().unwrap();
            let mut done = vec![];
            for operation in body["txn"].as_array().unwrap() {
                let (f, key, mut value) = (&operation[0], &operation[1], operation[2].clone());
                if f == "r" {
                    value = store.get(&key.to_string()).cloned().unwrap_or(Value::Null);
                } else {
                    let list = store.entry(key.to_string()).or_insert(json!([]));
                    list.as_array_mut().unwrap().push(value.clone());
                }
                done.push(json!([f, key, value]));
            }
            Ok(Some(json!({ "type": "txn_ok", "txn": done })))
        }
        _ => unknown(body),
    });
}
