/**
 * Echo: every reply must contain the text that was sent (MAELSTROM.md 10.1).
 *
 * An `info` operation is not checked. A `fail` has no echo and therefore counts as wrong. So a node that
 * replies with a definite error fails this checker, while one that never replies does not.
 */
import { type Datum, EdnList, isRecord, pairCalls, type Run } from "@gossip-glomers/trace";
import { isSameDatum } from "../datum/identity.ts";
import type { CompletedCall } from "../run/completed-call.ts";
import type { Verdict } from "../verdict.ts";

export interface EchoAnalysis {
  readonly kind: "echo";
  /** The operations that failed or returned another text, in the order of their invocations. */
  readonly wrong: readonly CompletedCall[];
}

/** Returns the `echo` field of a completion's value, or null if the value is not a reply's body. */
export function echoOf(value: Datum): Datum {
  return isRecord(value) ? (value.echo ?? null) : null;
}

export function checkEcho(run: Run): Verdict<EchoAnalysis> {
  const wrong: CompletedCall[] = [];
  for (const { invocation, completion } of pairCalls(run.history)) {
    if (completion === null || completion.type === "info") continue;
    if (!isSameDatum(echoOf(completion.value), invocation.value)) wrong.push({ invocation, completion });
  }
  // Maelstrom lists the errors in the order of a hash map. Here they are in history order.
  const errors = wrong.map(({ invocation, completion }) => [
    "Expected a message with :echo",
    invocation.value,
    "But received",
    completion.value,
  ]);
  return {
    valid: errors.length === 0,
    result: { errors: new EdnList(errors) },
    analysis: { kind: "echo", wrong },
  };
}
