/** Produces the runs whose reports are verified. */

import type { TestSubject } from "@gossip-glomers/programs/resolved-subject";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { runTest } from "@gossip-glomers/runner/explain/run-and-explain";
import type { CompletedRun } from "@gossip-glomers/runner/run/run-test";
import { createBuiltInTest } from "@gossip-glomers/runner/run/test";
import { Swarm } from "@gossip-glomers/runner/sweep/swarm";
import type { TraceEvent } from "@gossip-glomers/trace";

const LETTERS = "abcdefghijklmnopqrstuvwxyz";
/** Maelstrom's own fields and node ids. A disguise leaves these names alone. */
const RESERVED_FIELD = /^(type|msg_id|in_reply_to|n\d+)$/;

/** Runs a node in virtual time. The seed selects the cluster size, the load and the faults. */
export async function runUnderRandomFaults(
  subject: TestSubject,
  seed: number,
  workload: WorkloadName,
  testArguments: readonly string[] = [],
): Promise<CompletedRun> {
  const swarm = new Swarm({
    workload,
    // Only a placeholder for the command line: `runTest` gets the subject itself.
    subject: { kind: "module", file: "FILE", args: [] },
    nodeCounts: [2, 3, 5, 7],
    // Odd seeds lose no messages, so any value that is missing there is the node's fault.
    faults: seed % 2 === 0 ? ["partition", "loss", "duplicate", "reorder"] : ["duplicate", "reorder"],
    latenciesMs: [0, 10, 100],
    distributions: ["constant", "uniform", "exponential"],
    rates: [5, 20],
    timeLimitSeconds: 6,
    recoverySeconds: 3,
    maxLoss: 0.2,
    testArguments,
  });
  return runTest(createBuiltInTest(subject, swarm.draw(seed), seed));
}

/**
 * Rewrites the messages between nodes as another author might have designed them: with other types, other
 * field names, the fields in reverse order, a sequence number `q`, and on odd seeds null for an unset id.
 *
 * An explanation must not depend on names, nor mistake a small counter for a value that a client wrote.
 */
export function disguiseMessages(events: readonly TraceEvent[], seed: number): readonly TraceEvent[] {
  const sentCountByLink = new Map<string, number>();
  return events.map((event) => {
    if (event.kind !== "send" || !isNode(event.src) || !isNode(event.dest)) return event;

    const link = `${event.src} ${event.dest}`;
    const sequenceNumber = sentCountByLink.get(link) ?? 0;
    sentCountByLink.set(link, sequenceNumber + 1);

    const { type, ...fields } = Object(event.body);
    const renamedFields = Object.entries(fields).map(([name, value]) => [disguiseField(name, seed), value]);
    const body = Object.fromEntries([
      ["type", `t${type.length}${type.at(0)}`],
      ["q", sequenceNumber],
      ...(seed % 2 === 1 ? Object.entries({ msg_id: null, in_reply_to: null }) : []),
      ...renamedFields.reverse(),
    ]);
    return { ...event, body };
  });
}

function isNode(address: string): boolean {
  return address.startsWith("n");
}

function disguiseField(name: string, seed: number): string {
  if (RESERVED_FIELD.test(name)) return name;
  const prefix = LETTERS[(name.length * 7 + seed) % LETTERS.length];
  // Drop digits, because the diagnostics treat all fields with a digit in their name as one field.
  const letters = [...name.replace(/\d/g, "")];
  return `${prefix}${letters.reverse().join("")}`;
}
