//! The connection to the simulator. A process ends as soon as the simulator has closed its side.

use crate::edge::kernel;
use crate::protocol::{parse_head, Request};

pub const REQUESTS_FD: i32 = 3;
const REPLIES_FD: i32 = 4;

/// Waits for a request, and returns it with its payload. We cannot read too far, because the simulator sends no
/// further request before we reply.
pub fn receive() -> (Request, Vec<u8>) {
    let mut bytes = Vec::new();
    let head_length = loop {
        read_more(&mut bytes);
        if let Some(index) = bytes.iter().position(|&byte| byte == b'\n') {
            break index;
        }
    };
    let head = String::from_utf8_lossy(&bytes[..head_length]);
    let (request, length) = parse_head(&head).expect("the simulator follows the protocol");
    bytes.drain(..=head_length);
    while bytes.len() < length {
        read_more(&mut bytes);
    }
    (request, bytes)
}

pub fn send(mut reply: &[u8]) {
    while !reply.is_empty() {
        match kernel::write(REPLIES_FD, reply) {
            Ok(count) => reply = &reply[count..],
            Err(_) => kernel::exit(),
        }
    }
}

fn read_more(bytes: &mut Vec<u8>) {
    let mut piece = [0; 2_048];
    match kernel::read(REQUESTS_FD, &mut piece) {
        Ok(0) | Err(_) => kernel::exit(),
        Ok(count) => bytes.extend_from_slice(&piece[..count]),
    }
}
