import {
  createSendEvent,
  isExactRecord,
  type Nanoseconds,
  type SendEvent,
  type TraceEvent,
  traceLine,
} from "@gossip-glomers/trace";

/**
 * We ignore a printed pointer, as in Python's `<function uuid4 at 0x7ff68c1e5f80>`, because the instrumented
 * program has a different memory layout.
 */
const MEMORY_ADDRESS = /\b0x[0-9a-f]{5,16}\b/g;

/** Prints the events that a replay must reproduce: messages and node faults, up to `until`. */
export function* printComparedEvents(events: readonly TraceEvent[], until: Nanoseconds): Generator<string> {
  for (const event of events) {
    if (event.at > until) break;
    if (event.kind === "send")
      yield traceLine(withoutErrorText(withoutSource(event))).replace(MEMORY_ADDRESS, "0x");
    if (event.kind === "fault") yield `${event.at} ${event.node} ${event.fault.fault}`;
  }
}

/** Strips the source line, because the original run may have none, or only for its first messages. */
function withoutSource(event: SendEvent): SendEvent {
  return createSendEvent(event.at, event, undefined, event.writer);
}

/**
 * Strips the text from errors. It may quote code ("x.y is not a function"), and instrumentation changes that
 * code.
 */
function withoutErrorText(event: SendEvent): SendEvent {
  const { body } = event;
  return isExactRecord(body) && body.type === "error" ? { ...event, body: { ...body, text: null } } : event;
}
