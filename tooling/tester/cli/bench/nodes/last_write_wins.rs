//! A node for challenge 6c, on two nodes: transactions are local, and the write with the higher timestamp wins.
use node::{unknown, Node, RpcError};
use serde_json::{from_value, json, Value};
use std::collections::BTreeMap;
use std::sync::Mutex;
use std::time::Duration;

/// A Lamport timestamp, the node that breaks ties, and the value.
type Version = (u64, String, i64);

struct State {
    clock: u64,
    store: BTreeMap<i64, Version>,
    unsent: BTreeMap<i64, Version>,
}

static STATE: Mutex<State> = Mutex::new(State { clock: 0, store: BTreeMap::new(), unsent: BTreeMap::new() });

fn replicate(node: &Node) -> Result<(), RpcError> {
    let batch = STATE.lock().unwrap().unsent.clone();
    if batch.is_empty() {
        return Ok(());
    }
    for peer in &node.peers {
        node.rpc(peer, json!({ "type": "replicate", "versions": Vec::from_iter(&batch) }), Duration::from_secs(1))?;
    }
    STATE.lock().unwrap().unsent.retain(|key, version| batch.get(key) != Some(version));
    Ok(())
}

fn execute(node: &Node, txn: Vec<(String, i64, Option<i64>)>) -> Vec<Value> {
    let mut state = STATE.lock().unwrap();
    state.clock += 1;
    let mut results = vec![];
    for (f, key, value) in txn {
        if let Some(value) = value {
            let version = (state.clock, node.id.clone(), value);
            state.store.insert(key, version.clone());
            state.unsent.insert(key, version);
        }
        results.push(json!([f, key, state.store.get(&key).map(|version| version.2)]));
    }
    results
}

fn merge(versions: Vec<(i64, Version)>) {
    let mut state = STATE.lock().unwrap();
    for (key, version) in versions {
        state.clock = state.clock.max(version.0);
        if state.store.get(&key) < Some(&version) {
            state.store.insert(key, version);
        }
    }
}

fn main() {
    let node = Node::init();
    node.every(Duration::from_millis(100), move || replicate(node));
    node.serve(|body, _| match body["type"].as_str().unwrap() {
        "txn" => {
            let txn = execute(node, from_value(body["txn"].clone()).unwrap());
            Ok(Some(json!({ "type": "txn_ok", "txn": txn })))
        }
        "replicate" => {
            merge(from_value(body["versions"].clone()).unwrap());
            Ok(Some(json!({ "type": "replicate_ok" })))
        }
        _ => unknown(body),
    });
}
