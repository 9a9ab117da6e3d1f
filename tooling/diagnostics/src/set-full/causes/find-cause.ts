/**
 * Says why a node's last read lacks a value, from the fates of the value at the lacking nodes. They are tried
 * backwards from the read to the client, since a node that drops a value also fails to pass it on.
 */
import { isClient, type Nanoseconds, typeOf } from "@gossip-glomers/history";
import { explainLoss } from "../../causes/lost-write.ts";
import { explainRestart } from "../../causes/restart.ts";
import { joinCauses } from "../../finding/cause.ts";
import { phrase } from "../../wording/phrase.ts";
import { findFirstReadWithout, findLastReadWith, type MissingValue } from "../missing-value.ts";
import { explainLostMessages } from "./lost-messages.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";
import { explainNeverSent } from "./never-sent.ts";

export function findCause(missing: MissingValue): MissingValueCause {
  return (
    explainForgotten(missing) ??
    explainIgnored(missing) ??
    explainLostMessages(missing) ??
    explainNeverSent(missing) ??
    explainLateMessage(missing) ??
    explainPossibleReceipt(missing) ?? { node: missing.origin, facts: [] }
  );
}

/** The last copy was lost by the node that kept the value longest, among those that once returned it. */
function explainForgotten(missing: MissingValue): MissingValueCause | undefined {
  const holders = missing.lackingNodes.flatMap((node) => findLastReadWith(missing, node) ?? []);
  const lastReadWith = holders.sort((a, b) => a.completion.time - b.completion.time).at(-1);
  if (lastReadWith === undefined) return undefined;
  const node = lastReadWith.request.dest;
  const read = findFirstReadWithout(missing, node);
  const at = lastReadWith.completion.time;
  return addRestart(missing, at, {
    node,
    read,
    facts: [phrase("value-read-then-lost", { node, value: missing.value, at })],
  });
}

/** The first lacking node that received the value may have kept it from the others. */
function explainIgnored(missing: MissingValue): MissingValueCause | undefined {
  const { flow, losses } = missing;
  const receipts = losses.flatMap((loss) => (loss.fate.kind === "received" ? { loss, ...loss.fate } : []));
  const [first] = receipts.sort(
    (a, b) => flow.journal.arrivalPosition(a.carrier) - flow.journal.arrivalPosition(b.carrier),
  );
  if (first === undefined) return undefined;
  const { loss, carrier } = first;
  // A follower may return its own client's value only once the leader has sent it back.
  if (isClient(carrier.src) && losses.some(({ fate }) => fate.kind === "lost")) return undefined;
  const node = carrier.dest;
  const cause = {
    ...explainLoss(loss),
    node,
    read: findFirstReadWithout(missing, node),
  };
  return addRestart(missing, flow.run.deliveries.get(carrier.id) ?? carrier.at, cause);
}

/** A kill is the cause if the node lacked the value only afterwards. */
function addRestart(
  { flow }: MissingValue,
  heldAt: Nanoseconds,
  cause: MissingValueCause,
): MissingValueCause {
  const restart = cause.read && explainRestart(flow.run, cause.node, heldAt, cause.read.completion.time);
  if (restart === undefined) return cause;
  return { ...cause, ...restart, ...joinCauses(cause, restart) };
}

function explainLateMessage({ losses }: MissingValue): MissingValueCause | undefined {
  const loss = losses.find(({ fate }) => fate.kind === "late");
  return loss?.fate.kind === "late" ? { ...explainLoss(loss), node: loss.fate.carrier.src } : undefined;
}

/** If all nodes ignore their peers, no read shows which messages carry values. Then they only contain numbers. */
function explainPossibleReceipt(missing: MissingValue): MissingValueCause | undefined {
  const { value, lackingNodes, arrivals } = missing;
  const [message] = lackingNodes.flatMap((node) => arrivals.get(node) ?? []);
  if (message === undefined) return undefined;
  const { src: from, dest: node } = message;
  return {
    node,
    read: findFirstReadWithout(missing, node),
    facts: [phrase("number-delivered", { node, from, type: typeOf(message), value })],
    cited: [message],
    isInternal: true,
  };
}
