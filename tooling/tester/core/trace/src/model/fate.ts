/** Whether a message was delivered, dropped or left in flight, and which faults affected it. */
import type { Nanoseconds } from "../operation.ts";
import { NS_PER_MS } from "../time.ts";
import type { DropReason, SendEvent } from "../trace/events.ts";
import { involvesClient } from "./address.ts";
import { type Fault, listFaults } from "./faults.ts";
import type { Run } from "./run.ts";

export type Fate =
  /** `repeatedAt` is the time of the second delivery, if the network duplicated the message. */
  | { readonly kind: "delivered"; readonly at: Nanoseconds; readonly repeatedAt: Nanoseconds | null }
  | { readonly kind: "dropped"; readonly at: Nanoseconds; readonly reason: DropReason }
  /** The message was still undelivered when the run ended or its client disconnected. */
  | { readonly kind: "in-flight" };

/** A duplicated message counts as delivered if either copy arrived. */
export function findFate(run: Run, { id }: Pick<SendEvent, "id">): Fate {
  const at = run.deliveries.get(id);
  if (at !== undefined) return { kind: "delivered", at, repeatedAt: run.repeats.get(id) ?? null };
  const drop = run.drops.get(id);
  return drop === undefined ? { kind: "in-flight" } : { kind: "dropped", at: drop.at, reason: drop.reason };
}

/** Returns the faults that dropped, duplicated or held up a message, or skewed the clock of its sender. */
export function listFaultsOnMessage(run: Run, message: SendEvent): readonly Fault[] {
  const fate = findFate(run, message);
  return listFaults(run).filter((fault) => hasAffected(fault, message, fate));
}

/** Returns the messages that a fault affected, in the order of sending. */
export function listTouchedMessages(run: Run, fault: Fault): readonly SendEvent[] {
  return [...run.messages.values()].filter((message) => hasAffected(fault, message, findFate(run, message)));
}

/** How faults affected a message. */
export interface Disturbance {
  readonly kind: "lost" | "held-back" | "repeated";
  /**
   * The time when the message became readable by the receiver, or null if it never did. For a duplicated
   * message, this refers to the second copy.
   */
  readonly receivedAt: Nanoseconds | null;
}

/** Returns undefined if no fault lost, repeated or held back the message. */
export function findDisturbance(run: Run, message: SendEvent): Disturbance | undefined {
  const fate = findFate(run, message);
  if (fate.kind === "dropped") return { kind: "lost", receivedAt: null };
  if (fate.kind === "delivered" && fate.repeatedAt !== null) {
    return { kind: "repeated", receivedAt: fate.repeatedAt };
  }
  const faults = listFaultsOnMessage(run, message);
  const pause = faults.find(({ kind }) => kind === "pause");
  if (pause === undefined && !faults.some((fault) => hasDelayed(fault, message, fate))) return undefined;
  const receivedAt = fate.kind === "delivered" ? (pause?.to ?? fate.at) : Number.POSITIVE_INFINITY;
  return { kind: "held-back", receivedAt: Number.isFinite(receivedAt) ? receivedAt : null };
}

/**
 * Whether a link fault delayed the message. Duplication does not count, because only the copy is delayed. A
 * message sent just as the fault starts or ends may be unaffected, so we check the actual transit time.
 */
function hasDelayed(fault: Fault, message: SendEvent, fate: Fate): boolean {
  if (!("links" in fault)) return false;
  const ageMs =
    fate.kind === "in-flight" ? Number.POSITIVE_INFINITY : Math.ceil((fate.at - message.at) / NS_PER_MS);
  return fault.links.some(
    ([src, dest, delayMs, copies]) =>
      src === message.src && dest === message.dest && copies === 1 && ageMs >= delayMs,
  );
}

function hasAffected(fault: Fault, message: SendEvent, fate: Fate): boolean {
  const { src, dest } = message;
  const reason = fate.kind === "dropped" ? fate.reason : null;
  const endedAt = fate.kind === "in-flight" ? Number.POSITIVE_INFINITY : fate.at;
  // Include both endpoints, because many events share a timestamp with the nemesis operation that starts or
  // ends the fault.
  const covers = (at: Nanoseconds): boolean =>
    (fault.startedBy?.invokedAt ?? fault.from) <= at && at <= fault.to;
  switch (fault.kind) {
    case "partition":
    case "one-way":
      return reason === fault.kind && covers(endedAt);
    case "kill":
      return reason === "down" && fault.node === dest && covers(endedAt);
    case "pause":
    case "exit":
      // The network delivers the message, but the process does not read it.
      return reason === null && fault.node === dest && covers(endedAt);
    case "clock":
      // The message may depend on a reading of the sender's skewed clock.
      return fault.node === src && covers(message.at);
    case "links":
    case "straggle":
      return covers(message.at) && fault.links.some((link) => link[0] === src && link[1] === dest);
    case "impairment": {
      // Check only for loss and duplication, because the trace does not record random delays.
      const isRepeated = fate.kind === "delivered" && fate.repeatedAt !== null;
      return (reason === "loss" || isRepeated) && !involvesClient(message) && covers(message.at);
    }
  }
}
