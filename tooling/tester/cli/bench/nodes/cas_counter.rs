//! A node for challenge 4: one total in seq-kv, which a node changes with a cas, and reads after a write.
use node::{unknown, Node, RpcError, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED};
use serde_json::json;
use std::sync::atomic::{AtomicU64, Ordering};

static SYNC_COUNT: AtomicU64 = AtomicU64::new(0);

fn read_total(node: &Node) -> Result<i64, RpcError> {
    let kv = node.kv("seq-kv");
    // Writing a value that seq-kv has never held brings this node up to the newest state.
    kv.write("sync", json!([node.id, SYNC_COUNT.fetch_add(1, Ordering::Relaxed)]))?;
    match kv.read("total") {
        Err(error) if error.code == KEY_DOES_NOT_EXIST => Ok(0),
        result => Ok(result?.as_i64().unwrap()),
    }
}

fn add(node: &Node, delta: i64) -> Result<(), RpcError> {
    loop {
        let total = read_total(node)?;
        match node.kv("seq-kv").cas("total", json!(total), json!(total + delta), true) {
            Err(error) if error.code == PRECONDITION_FAILED => continue,
            result => return result,
        }
    }
}

fn main() {
    let node = Node::init();
    node.serve(|body, _| match body["type"].as_str().unwrap() {
        "add" => {
            add(node, body["delta"].as_i64().unwrap())?;
            Ok(Some(json!({ "type": "add_ok" })))
        }
        "read" => Ok(Some(json!({ "type": "read_ok", "value": read_total(node)? }))),
        _ => unknown(body),
    });
}
