/**
 * Finds the last attempt to send a value or request that was lost and never resent. The code listing uses it
 * to show why the node did not retry.
 */
import { MessageIndex, type Run } from "@gossip-glomers/trace";
import { mayCarry } from "../evidence/carriers.ts";
import type { Story } from "./story.ts";

/**
 * Returns the id of the last message that may have carried the lost value or request. Returns undefined if
 * the story is not about such a loss, or if the node did resend.
 */
export function findLastAttempt(
  { steps, phrases: { headline, because } }: Story,
  run: Run,
): number | undefined {
  if (because.some(({ id }) => id === "silent-after-loss")) {
    const lost = run.messages.get(steps.find(({ isRootCause }) => isRootCause)?.message ?? -1);
    return lost && (MessageIndex.of(run).requestOf(lost) ?? lost).id;
  }
  const loss = because.find((fact) => fact.id === "write-lost" || fact.id === "write-possibly-lost");
  if (headline.id !== "value-missing" || loss === undefined) return undefined;
  const { from, to } = loss.params;
  if (loss.id === "write-lost") {
    const last = steps.findLast((step) => step.role === "lost" && step.node === from && step.to === to);
    return loss.params.isFinal ? last?.message : undefined;
  }
  // The story cites the first attempt, because a small run cannot prove which messages carry the value.
  const onLink = [...run.messages.values()].filter(({ src, dest }) => src === from && dest === to);
  const last = onLink.findLast((message) => mayCarry(message, headline.params.value));
  return last !== undefined && run.drops.has(last.id) ? last.id : undefined;
}
