//! A node for Maelstrom's workload lin-kv.
use node::{unknown, Node, RpcError, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED};
use serde_json::{json, Value};
use std::collections::HashMap;
use std::sync::Mutex;

fn main() {
    let node = Node::init();
    // Handlers run concurrently, so the state needs a lock.
    let store = Mutex::new(HashMap::<String, Value>::new());
    node.serve(|body, _| match body["type"].as_str().unwrap() {
        "write" => {
            let mut store = store.lock().unwrap();
            store.insert(body["key"].to_string(), body["value"].clone());
            Ok(Some(json!({ "type": "write_ok" })))
        }
        kind @ ("read" | "cas") => match store.lock().unwrap().get_mut(&body["key"].to_string()) {
            None => Err(RpcError::new(KEY_DOES_NOT_EXIST, "no such key")),
            Some(value) if kind == "read" => Ok(Some(json!({ "type": "read_ok", "value": value }))),
            Some(value) if *value != body["from"] => {
                Err(RpcError::new(PRECONDITION_FAILED, "it has another value"))
            }
            Some(value) => {
                *value = body["to"].clone();
                Ok(Some(json!({ "type": "cas_ok" })))
            }
        },
        _ => unknown(body),
    });
}
