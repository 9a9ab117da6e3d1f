/** Measures the traffic between servers in bytes, which Maelstrom does not report. */
import { involvesClient, measureJson, type TraceEvent } from "@gossip-glomers/trace";

const NON_ASCII = /[\u0080-\uffff]/;
const NEWLINE_BYTES = 1;

const encoder = new TextEncoder();

/**
 * Counts each message as one line of compact UTF-8 JSON: `src`, `dest`, `body` and the newline. The total is
 * therefore independent of how a language spaces or escapes JSON.
 */
export function countServerBytes(events: readonly TraceEvent[]): number {
  let bytes = 0;
  for (const event of events) {
    if (event.kind !== "send" || involvesClient(event)) continue;
    const { src, dest, body } = event;
    bytes += measureJson({ src, dest, body }, countUtf8Bytes) + NEWLINE_BYTES;
  }
  return bytes;
}

function countUtf8Bytes(text: string): number {
  return NON_ASCII.test(text) ? encoder.encode(text).length : text.length;
}
