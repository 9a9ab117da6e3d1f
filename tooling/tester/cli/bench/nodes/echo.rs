//! A node for challenge 1.
use node::{unknown, Node};
use serde_json::json;

fn main() {
    let node = Node::init();
    node.serve(|body, _| match body["type"].as_str().unwrap() {
        "echo" => Ok(Some(json!({ "type": "echo_ok", "echo": body["echo"] }))),
        _ => unknown(body),
    });
}
