/** Describes what happened to a write that a read missed, as classified by evidence/write-fate.ts. */

import {
  type DropReason,
  isClient,
  MessageIndex,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import { addBlockedThreads } from "../concurrency/blocked-threads.ts";
import type { Handling } from "../evidence/handling.ts";
import {
  type Carriers,
  classifyWrite,
  type Fate,
  isUnreadable,
  type TrackedWrite,
} from "../evidence/write-fate.ts";
import type { Cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import type { WriteName } from "../wording/phrases/causes.ts";

interface NamedWrite extends TrackedWrite {
  readonly name: WriteName;
}

/** The read that lacks the write. */
export type Reading = Pick<Handling, "node" | "request" | "handlerReplyPosition">;

export interface LostWrite {
  /** The node whose read lacks the write. */
  readonly reader: string;
  readonly fate: Fate;
  readonly carriers: Carriers;
  /** The explanation of `fate`. */
  readonly cause: Cause;
}

/** Returns undefined if the trace does not show where the write was lost. */
export function locateLoss(run: Run, write: NamedWrite, reading: Reading): LostWrite | undefined {
  const { node, request, handlerReplyPosition: end } = reading;
  // `classifyWrite` needs the request's arrival at `node`. That is unknown if the request went to a different
  // node.
  if (request.dest !== node) return undefined;
  const fate = classifyWrite(run, write, { node, start: MessageIndex.of(run).arrivalPosition(request), end });
  return (
    fate && { reader: node, fate, carriers: write.carriers, cause: describeFate(run, write, reading, fate) }
  );
}

/** Returns the cause of the loss, with a caveat if the message payloads are unreadable. */
export function explainLoss({ fate, carriers, cause }: LostWrite): Cause {
  const isAboutCarrier = fate.kind === "lost" || fate.kind === "late";
  const isGuess = isAboutCarrier && isUnreadable(carriers);
  return {
    ...cause,
    advice: isGuess ? phrase("payload-unreadable") : undefined,
    isInternal: fate.kind === "received",
  };
}

function describeFate(run: Run, write: NamedWrite, reading: Reading, fate: Fate): Cause {
  const { name, request, carriers } = write;
  const route = { ...name, origin: request.dest, to: reading.node };
  const requests = [reading.request, request];
  if (fate.kind === "never-sent") {
    const reachedPeer = (message: SendEvent): boolean =>
      message.dest !== route.origin &&
      MessageIndex.of(run).arrivalPosition(message) < reading.handlerReplyPosition;
    const isPassedOn = carriers.isCertain && carriers.messages.some(reachedPeer);
    return addBlockedThreads(run, route.origin, {
      facts: [phrase("write-never-sent", { ...route, isPassedOn })],
      cited: requests,
    });
  }

  const { carrier } = fate;
  const cited = [...requests, carrier];
  const message = { from: senderOf(carrier), type: typeOf(carrier) };
  switch (fate.kind) {
    case "received": {
      const from = isClient(senderOf(carrier)) ? null : senderOf(carrier);
      return { facts: [phrase("write-ignored", { ...name, from, to: reading.node })], cited };
    }
    case "late":
      return { facts: [phrase("write-late", { ...route, ...message })], cited };
    case "lost": {
      const { attempts, isFinal } = fate;
      const loss = { from: senderOf(carrier), reason: findCommonDropReason(run, attempts) };
      const isOnlyAttempt = attempts.length === 1 && isLastOnLink(run, carrier);
      const fact =
        carriers.isCertain && !isUnreadable(carriers)
          ? phrase("write-lost", {
              ...name,
              to: reading.node,
              ...loss,
              attemptCount: attempts.length,
              isFinal,
            })
          : phrase("write-possibly-lost", { ...route, ...loss, ...message, isOnlyAttempt });
      // Use one signature for both phrases. Shrinking can turn a certain loss into a possible one, because
      // too few messages remain to prove which ones carry the write.
      return addBlockedThreads(run, senderOf(carrier), { facts: [fact], cited, signature: "write-lost" });
    }
  }
}

/**
 * Whether the sender sent nothing more to this receiver after `message`. If so, there was no retry, not even
 * in another format.
 */
function isLastOnLink(run: Run, message: SendEvent): boolean {
  const isOnLink = (other: SendEvent): boolean =>
    senderOf(other) === senderOf(message) && other.dest === message.dest;
  return [...run.messages.values()].findLast(isOnLink)?.id === message.id;
}

/** Returns null if the network dropped the messages for different reasons. */
function findCommonDropReason(run: Run, messages: readonly SendEvent[]): DropReason | null {
  const [reason = null, ...otherReasons] = messages.map(({ id }) => run.drops.get(id)?.reason ?? null);
  return otherReasons.every((other) => other === reason) ? reason : null;
}
