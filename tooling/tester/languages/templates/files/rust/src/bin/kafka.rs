//! A node for Maelstrom's workload kafka.
use node::{unknown, Node};
use serde_json::{json, Map, Value};
use std::collections::HashMap;
use std::sync::Mutex;

fn main() {
    let node = Node::init();
    // Handlers run concurrently, so the state needs a lock.
    let logs = Mutex::new(HashMap::<String, Vec<Value>>::new()); // The offset of a message is its index.
    let committed = Mutex::new(Map::new());
    node.serve(|body, _| match body["type"].as_str().unwrap() {
        "send" => {
            let mut logs = logs.lock().unwrap();
            let key = body["key"].as_str().unwrap();
            let log = logs.entry(key.into()).or_default();
            log.push(body["msg"].clone());
            Ok(Some(json!({ "type": "send_ok", "offset": log.len() - 1 })))
        }
        "poll" => {
            let logs = logs.lock().unwrap();
            let mut msgs = Map::new();
            for (key, first) in body["offsets"].as_object().unwrap() {
                if let Some(log) = logs.get(key) {
                    let first = first.as_u64().unwrap() as usize;
                    let new = log.iter().enumerate().skip(first);
                    let pairs = new.map(|(offset, msg)| json!([offset, msg]));
                    msgs.insert(key.clone(), pairs.collect());
                }
            }
            Ok(Some(json!({ "type": "poll_ok", "msgs": msgs })))
        }
        "commit_offsets" => {
            let offsets = body["offsets"].as_object().unwrap().clone();
            committed.lock().unwrap().extend(offsets);
            Ok(Some(json!({ "type": "commit_offsets_ok" })))
        }
        "list_committed_offsets" => {
            let committed = committed.lock().unwrap();
            let keys = body["keys"].as_array().unwrap();
            let keys = keys.iter().filter_map(Value::as_str);
            let known = keys.filter_map(|key| Some((key.to_string(), committed.get(key)?.clone())));
            let offsets: Map<String, Value> = known.collect();
            let reply = json!({ "type": "list_committed_offsets_ok", "offsets": offsets });
            Ok(Some(reply))
        }
        _ => unknown(body),
    });
}
