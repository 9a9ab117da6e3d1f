//! Parses the requests of `host/src/process/protocol.ts`, and encodes the replies.

use std::io::Write;

use crate::clocks::{Nanoseconds, NS_PER_MS};

pub enum Request {
    Start,
    Fork(Identity),
    /// Asks the fork server for the source lines of an offset in the executable.
    Describe(usize),
    Place(Placement),
    Turn(Turn),
    Answer,
    Inspect(Nanoseconds),
}

/// The values that differ between the nodes of one fork server.
pub struct Identity {
    pub seed: u64,
    /// The id that the program sees for its process.
    pub pid: i64,
}

/// A request to pin a run's threads to one core, or to unpin them.
pub struct Placement {
    pub is_pinned: bool,
    pub simulator_pid: i64,
    pub simulator_thread: i64,
    pub node_pids: Vec<i64>,
}

pub struct Turn {
    pub now: Nanoseconds,
    /// The reading of the node's wall clock at `now`.
    pub wall_time: Nanoseconds,
    pub pause: Option<PlannedPause>,
}

pub struct PlannedPause {
    pub steps: usize,
    pub duration_ms: i64,
}

/// Returns the request in the first line of a message, and the length of the payload that follows.
pub fn parse_head(line: &str) -> Option<(Request, usize)> {
    let mut words = line.split(' ');
    let verb = words.next()?;
    let mut numbers: Vec<i64> = words.map(|word| word.parse().ok()).collect::<Option<_>>()?;
    let length = numbers.pop()?.try_into().ok()?;
    let request = match (verb, numbers.as_slice()) {
        ("start", []) => Request::Start,
        ("fork", &[seed, pid]) => Request::Fork(Identity { seed: seed.try_into().ok()?, pid }),
        ("describe", &[offset]) => Request::Describe(offset.try_into().ok()?),
        ("pin" | "unpin", &[simulator_pid, simulator_thread, ref node_pids @ ..]) => Request::Place(Placement {
            is_pinned: verb == "pin",
            simulator_pid,
            simulator_thread,
            node_pids: node_pids.to_vec(),
        }),
        ("turn", &[now, wall_ms, wall_ns, steps, duration_ms]) => Request::Turn(Turn {
            now,
            wall_time: wall_ms * NS_PER_MS + wall_ns,
            pause: steps.try_into().ok().map(|steps| PlannedPause { steps, duration_ms }),
        }),
        ("answer", []) => Request::Answer,
        ("inspect", &[now]) => Request::Inspect(now),
        _ => return None,
    };
    Some((request, length))
}

/// An item of an effect, after its kind.
pub enum Item<'a> {
    Number(i64),
    /// Encoded as a JSON string with one character per byte.
    Bytes(&'a [u8]),
    Offsets(&'a [usize]),
}

/// The events that the next reply reports to the simulator, such as writes and thread switches.
#[derive(Default)]
pub struct Effects {
    /// JSON arrays, with commas between them.
    encoded: Vec<u8>,
    /// Pending stderr output. We merge consecutive writes, because `eprintln!` writes each piece of a line
    /// separately.
    stderr: Vec<u8>,
}

impl Effects {
    pub fn add(&mut self, kind: &str, items: &[Item]) {
        self.flush_stderr();
        encode_effect(kind, items, &mut self.encoded);
    }

    pub fn add_stderr(&mut self, bytes: &[u8]) {
        self.stderr.extend_from_slice(bytes);
    }

    pub fn count_bytes(&self) -> usize {
        self.encoded.len() + self.stderr.len()
    }

    /// Removes all effects, and returns the line that reports them.
    pub fn take_reply(&mut self, clock: Nanoseconds, wake_at: Option<Nanoseconds>) -> Vec<u8> {
        self.flush_stderr();
        let head = format!("[{clock},{},[", wake_at.unwrap_or(-1));
        let reply = [head.as_bytes(), &self.encoded, b"]]\n"].concat();
        self.encoded.clear();
        reply
    }

    fn flush_stderr(&mut self) {
        if !self.stderr.is_empty() {
            encode_effect("err", &[Item::Bytes(&self.stderr)], &mut self.encoded);
            self.stderr.clear();
        }
    }
}

fn encode_effect(kind: &str, items: &[Item], json: &mut Vec<u8>) {
    if !json.is_empty() {
        json.push(b',');
    }
    json.push(b'[');
    encode_string(kind.as_bytes(), json);
    for item in items {
        json.push(b',');
        match item {
            Item::Number(number) => append(format_args!("{number}"), json),
            Item::Bytes(bytes) => encode_string(bytes, json),
            Item::Offsets(offsets) => append(format_args!("{offsets:?}"), json),
        }
    }
    json.push(b']');
}

fn encode_string(bytes: &[u8], json: &mut Vec<u8>) {
    json.push(b'"');
    for &byte in bytes {
        match byte {
            b'"' | b'\\' => json.extend_from_slice(&[b'\\', byte]),
            b'\n' => json.extend_from_slice(b"\\n"),
            b' '..=b'~' => json.push(byte),
            _ => append(format_args!("\\u{byte:04x}"), json),
        }
    }
    json.push(b'"');
}

fn append(text: std::fmt::Arguments, json: &mut Vec<u8>) {
    json.write_fmt(text).expect("a vector accepts every write");
}
