//! Sends the requests of conversation.json to the node, one at a time, and compares the replies.
use serde_json::{json, Value};
use std::io::{BufRead, BufReader, Write};
use std::process::{Command, Stdio};

#[test]
fn the_node_answers() {
    let conversation: Vec<[Value; 2]> =
        serde_json::from_str(include_str!("../conversation.json")).unwrap();
    let mut node = Command::new(env!("CARGO_BIN_EXE_node"))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut stdin = node.stdin.take().unwrap();
    let mut lines = BufReader::new(node.stdout.take().unwrap()).lines();
    for (number, [mut request, mut reply]) in conversation.into_iter().enumerate() {
        request["msg_id"] = json!(number);
        reply["in_reply_to"] = json!(number);
        let message = json!({ "src": "c1", "dest": "n1", "body": request });
        writeln!(stdin, "{message}").unwrap();
        let message: Value = serde_json::from_str(&lines.next().unwrap().unwrap()).unwrap();
        assert_eq!(message["body"], reply);
    }
    drop(stdin);
    node.wait().unwrap();
}
