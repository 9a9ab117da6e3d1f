//! Reads and writes messages: one JSON object per line, on stdin and stdout. Log to stderr.
//!
//! Each message is handled in a thread of its own, so a handler may wait, and shared state needs a Mutex.
use serde_json::{json, Value};
use std::collections::HashMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{channel, Receiver, Sender};
use std::sync::Mutex;
use std::time::Duration;
use std::{io, panic, process, thread};

/// No reply arrived in time. The request may or may not have taken effect.
pub const TIMEOUT: u64 = 0;
pub const NOT_SUPPORTED: u64 = 10;
/// The request may or may not have taken effect.
pub const CRASH: u64 = 13;
pub const KEY_DOES_NOT_EXIST: u64 = 20;
pub const PRECONDITION_FAILED: u64 = 22;

/// An error reply, or a timeout. If a handler returns a new one, it becomes its reply.
#[derive(Debug)]
pub struct RpcError {
    pub code: u64,
    pub text: String,
    /// Whether another node or a service sent this error.
    is_received: bool,
}

impl RpcError {
    pub fn new(code: u64, text: impl Into<String>) -> Self {
        Self {
            code,
            text: text.into(),
            is_received: false,
        }
    }

    /// A code such as 22 says that nothing changed. That is true of a failed call, but maybe not of its handler.
    fn to_reply(&self) -> Value {
        let Self { code, text, .. } = self;
        if !self.is_received {
            return json!({ "type": "error", "code": code, "text": text });
        }
        let text = format!("return a new RpcError to pass on the error {code}, {text:?}");
        json!({ "type": "error", "code": CRASH, "text": text })
    }
}

/// The result of a handler: the body of the reply, if any.
pub type Reply = Result<Option<Value>, RpcError>;

pub struct Node {
    pub id: String,
    /// The IDs of all nodes, and of the other nodes.
    pub ids: Vec<String>,
    pub peers: Vec<String>,
    next_msg_id: AtomicU64,
    /// Maps the msg_id of each request that waits for a reply to the channel that takes the reply.
    pending: Mutex<HashMap<u64, Sender<Value>>>,
    /// The messages for `serve`.
    inbox: Mutex<Receiver<Value>>,
}

impl Node {
    /// Waits for the first message, "init", and returns the node, which any thread may use.
    pub fn init() -> &'static Node {
        exit_on_panic();
        let (to_inbox, inbox) = channel();
        let init = loop {
            let message = read_message().unwrap_or_else(|| process::exit(0));
            if message["body"]["type"] == "init" {
                break message;
            }
            // Another node's message can arrive before "init".
            to_inbox.send(message).unwrap();
        };
        let id: String = serde_json::from_value(init["body"]["node_id"].clone()).unwrap();
        let ids: Vec<String> = serde_json::from_value(init["body"]["node_ids"].clone()).unwrap();
        let node: &Node = Box::leak(Box::new(Node {
            peers: ids.iter().filter(|other| **other != id).cloned().collect(),
            id,
            ids,
            next_msg_id: AtomicU64::new(1),
            pending: Mutex::default(),
            inbox: Mutex::new(inbox),
        }));
        node.reply(&init, json!({ "type": "init_ok" }));
        thread::spawn(move || node.route_messages(to_inbox));
        node
    }

    /// Handles messages until stdin ends. `handler` gets the body and the sender of each.
    pub fn serve(&self, handler: impl Fn(&Value, &str) -> Reply + Sync) {
        let handler = &handler;
        thread::scope(|scope| {
            for message in self.inbox.lock().unwrap().iter() {
                scope.spawn(move || self.handle(&message, handler));
            }
        });
    }

    /// Sends a message without waiting for a reply.
    pub fn send(&self, dest: &str, body: Value) {
        println!("{}", json!({ "src": self.id, "dest": dest, "body": body }));
    }

    pub fn send_to_peers(&self, body: Value) {
        for peer in &self.peers {
            self.send(peer, body.clone());
        }
    }

    /// Sends a request once, and returns the body of its reply. An error reply or a timeout is an `Err`.
    pub fn rpc(&self, dest: &str, mut body: Value, timeout: Duration) -> Result<Value, RpcError> {
        let msg_id = self.next_msg_id.fetch_add(1, Ordering::Relaxed);
        let (sender, receiver) = channel();
        self.pending.lock().unwrap().insert(msg_id, sender);
        body["msg_id"] = json!(msg_id);
        self.send(dest, body);
        let result = receiver.recv_timeout(timeout);
        self.pending.lock().unwrap().remove(&msg_id);
        let reply =
            result.map_err(|_| RpcError::new(TIMEOUT, format!("{dest} did not reply in time")))?;
        if reply["type"] == "error" {
            let code = reply["code"].as_u64().unwrap_or(TIMEOUT);
            let mut error = RpcError::new(code, reply["text"].as_str().unwrap_or(""));
            error.is_received = true;
            return Err(error);
        }
        Ok(reply)
    }

    /// Calls `task` repeatedly in a thread of its own, with a pause between calls.
    pub fn every(
        &self,
        pause: Duration,
        mut task: impl FnMut() -> Result<(), RpcError> + Send + 'static,
    ) {
        thread::spawn(move || loop {
            thread::sleep(pause);
            if let Err(error) = task() {
                eprintln!(
                    "a periodic task failed with error {}: {}",
                    error.code, error.text
                );
            }
        });
    }

    /// Returns a client of a service. "lin-kv" behaves like a single copy, and reads of "seq-kv" may be stale.
    pub fn kv<'a>(&'a self, service: &'a str) -> Kv<'a> {
        Kv {
            node: self,
            service,
            timeout: Duration::from_secs(1),
        }
    }

    fn route_messages(&self, to_inbox: Sender<Value>) {
        while let Some(mut message) = read_message() {
            let in_reply_to = message["body"]["in_reply_to"].as_u64();
            let caller =
                in_reply_to.and_then(|msg_id| self.pending.lock().unwrap().remove(&msg_id));
            // Sending fails if the caller has just timed out.
            let _ = match caller {
                Some(caller) => caller.send(message["body"].take()),
                None => to_inbox.send(message),
            };
        }
    }

    fn handle(&self, message: &Value, handler: impl Fn(&Value, &str) -> Reply) {
        let body = &message["body"];
        let src = message["src"].as_str().unwrap();
        match handler(body, src) {
            Ok(Some(reply)) if body["in_reply_to"].is_null() => self.reply(message, reply),
            Ok(_) => {}
            Err(error) => {
                let RpcError { code, text, .. } = &error;
                eprintln!(
                    "{} from {src} failed with error {code}: {text}",
                    body["type"]
                );
                if !body["msg_id"].is_null() {
                    self.reply(message, error.to_reply());
                }
            }
        }
    }

    fn reply(&self, request: &Value, mut body: Value) {
        if let Some(msg_id) = request["body"].get("msg_id") {
            body["in_reply_to"] = msg_id.clone();
        }
        self.send(request["src"].as_str().unwrap(), body);
    }
}

/// A client of a key-value service. Values are any JSON. Each call is one `rpc`.
#[derive(Clone, Copy)]
pub struct Kv<'a> {
    node: &'a Node,
    service: &'a str,
    pub timeout: Duration,
}

impl Kv<'_> {
    /// Returns the key's value. Fails with KEY_DOES_NOT_EXIST.
    pub fn read(&self, key: &str) -> Result<Value, RpcError> {
        let mut reply = self.call(json!({ "type": "read", "key": key }))?;
        Ok(reply["value"].take())
    }

    pub fn write(&self, key: &str, value: Value) -> Result<(), RpcError> {
        self.call(json!({ "type": "write", "key": key, "value": value }))?;
        Ok(())
    }

    /// Sets the key to `to` if its value is `from`. Fails with PRECONDITION_FAILED or KEY_DOES_NOT_EXIST.
    pub fn cas(
        &self,
        key: &str,
        from: Value,
        to: Value,
        create_if_not_exists: bool,
    ) -> Result<(), RpcError> {
        self.call(json!({
            "type": "cas", "key": key, "from": from, "to": to, "create_if_not_exists": create_if_not_exists
        }))?;
        Ok(())
    }

    fn call(&self, request: Value) -> Result<Value, RpcError> {
        self.node.rpc(self.service, request, self.timeout)
    }
}

/// Refuses a message that has no handler. A reply that arrives after its timeout is ignored.
pub fn unknown(body: &Value) -> Reply {
    if !body["in_reply_to"].is_null() {
        return Ok(None);
    }
    let kind = body["type"].as_str().unwrap_or("");
    let text = format!("unknown message type {kind}");
    Err(RpcError::new(NOT_SUPPORTED, text))
}

fn read_message() -> Option<Value> {
    let line = io::stdin().lines().next()?.expect("a line of text");
    Some(serde_json::from_str(&line).expect("a line of JSON"))
}

/// By default a panic ends only its thread, and the node would go on with a poisoned lock.
fn exit_on_panic() {
    let print_panic = panic::take_hook();
    panic::set_hook(Box::new(move |info| {
        print_panic(info);
        process::exit(101);
    }));
}
