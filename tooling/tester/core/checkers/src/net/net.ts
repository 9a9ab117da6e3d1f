/**
 * Counts a run's messages as Maelstrom does (MAELSTROM.md 17.1).
 *
 * The challenges limit `msgs-per-op` under `servers`. It counts every message between nodes, and between
 * nodes and services, including gossip, acknowledgements and messages that a partition dropped. It divides by
 * all client operations, including reads.
 */
import { type Datum, involvesClient, type Run, type SendEvent } from "@gossip-glomers/trace";
import { float32Datum, float32Ratio } from "../datum/float32.ts";
import type { Verdict } from "../verdict.ts";

type MessageCounts = Record<"send-count" | "recv-count" | "msg-count", number>;

/**
 * Counts the messages. The verdict is always valid.
 *
 * @param counted - the part of the run to count
 */
export function checkNet(run: Run, counted: Pick<Run, "events" | "history"> = run): Verdict<null> {
  const clients: MessageCounts = { "send-count": 0, "recv-count": 0, "msg-count": 0 };
  const servers: MessageCounts = { ...clients };
  const countsFor = (message: SendEvent): MessageCounts => (involvesClient(message) ? clients : servers);
  for (const event of counted.events) {
    if (event.kind === "send") {
      countsFor(event)["send-count"]++;
      // Unlike `send-count`, this counts a message once even if the trace has it twice.
      if (run.messages.get(event.id) === event) countsFor(event)["msg-count"]++;
    }
    const received = event.kind === "recv" ? run.messages.get(event.id) : undefined;
    if (received !== undefined) countsFor(received)["recv-count"]++;
  }
  const all: MessageCounts = {
    "send-count": clients["send-count"] + servers["send-count"],
    "recv-count": clients["recv-count"] + servers["recv-count"],
    "msg-count": clients["msg-count"] + servers["msg-count"],
  };

  let operations = 0;
  for (const { type, process } of counted.history) {
    if (type === "invoke" && process !== "nemesis") operations++;
  }
  return {
    valid: true,
    result: {
      all: { ...all, "msgs-per-op": messagesPerOp(all, operations) },
      clients,
      servers: { ...servers, "msgs-per-op": messagesPerOp(servers, operations) },
    },
    analysis: null,
  };
}

/** Returns undefined if there were no operations. The results then omit the field. */
function messagesPerOp(counts: MessageCounts, operations: number): Datum | undefined {
  return operations === 0 ? undefined : float32Datum(float32Ratio(counts["msg-count"], operations));
}
