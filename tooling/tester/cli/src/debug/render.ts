/** The texts that `glomers debug` prints about a replay. */

import { quoteLine } from "@gossip-glomers/report/terminal";
import { type ExactJson, printExactJson, viewReceivedBody } from "@gossip-glomers/trace";
import type { Difference, MockPeers } from "./mock-peers.ts";
import type { Reproduction } from "./recheck.ts";
import type { ReplayTarget } from "./replay-target.ts";
import type { ReproductionAttempt } from "./reproduce.ts";
import type { Output } from "./transcript.ts";

const MAX_BODY_LENGTH = 300;

const INVARIANT_NOTE =
  "The invariant is not checked again, so this does not show whether it holds now. To find out, repeat the test.";

/**
 * Says whether the node repeated its mistake, and how many of its messages were the same.
 *
 * @param isInvariant - the mistake is a broken invariant, so only the messages were compared
 */
export function describeAttempt(
  { node, transcript }: ReplayTarget,
  { peers, tries, reproduction }: ReproductionAttempt,
  isInvariant: boolean,
): string {
  const end = transcript.at(-1)?.at ?? 0;
  const total = transcript.filter(({ kind }) => kind === "output").length;
  const differences = peers.differences.filter(({ expected }) => expected.at <= end);
  const isIdentical = differences.length === 0;
  const count = `${total - differences.length} of ${total} messages`;
  if (isInvariant) {
    const divergence =
      isIdentical && reproduction !== null ? [] : describeDivergence(node, peers, differences);
    return [`${node} repeated ${count}. ${INVARIANT_NOTE}`, ...divergence].join("\n");
  }
  if (reproduction !== null) {
    const caveat =
      tries > 2 ? ` It took ${tries} tries, so the mistake may not recur under the debugger.` : "";
    if (reproduction.headline !== null)
      return `${node} makes the same mistake again, with other values: ${quoteLine(reproduction.headline)}${caveat}`;
    return isIdentical
      ? `${node} repeated ${count}.${caveat}`
      : `${node} makes the same mistake again, and ${count} are the same.${caveat}`;
  }
  const result = isIdentical
    ? `${node} does not make its mistake again, though ${count} are the same.`
    : `${node} behaves differently this time: only ${count} are the same.`;
  const reason = "Either its program was changed, or time, chance or the order of its threads decides.";
  return [`${result} ${reason}`, ...describeDivergence(node, peers, differences)].join("\n");
}

/**
 * Shows the first difference between the replay and the recording. Prefers a difference that precedes the
 * node's original mistake.
 */
function describeDivergence(
  node: string,
  peers: MockPeers,
  beforeMistake: readonly Difference[],
): readonly string[] {
  const first = beforeMistake[0] ?? peers.differences[0];
  if (first !== undefined) {
    const actual = first.actual === null ? "now: nothing" : `now:\n  ${formatOutput(node, first.actual)}`;
    return [`The first difference. In the run:\n  ${formatOutput(node, first.expected)}`, actual];
  }
  const [addition] = peers.additions;
  return addition === undefined ? [] : [`It wrote this only now:\n  ${formatOutput(node, addition)}`];
}

/** Lists the messages before which the debugger will stop, and the mistake to expect. */
export function describeStopPoints({ target, headline }: Reproduction, isInvariant: boolean): string {
  const { node, stopPoints, wrongOutput } = target;
  const lines = [
    `${node} will stop before ${stopPoints.length === 1 ? "this message" : "each of these messages"}:`,
  ];
  for (const { message } of stopPoints) {
    lines.push(`  ${message.src} → ${node}  ${formatBody(viewReceivedBody(message))}`);
  }
  if (wrongOutput !== null) {
    // `headline` is set if the replay repeated the mistake with different values. The values will change
    // again under the debugger, so use the past tense.
    const mistakeLabel = headline === null ? "Its mistake will be:" : "This was its mistake just now:";
    lines.push(isInvariant ? "It will send:" : mistakeLabel);
    lines.push(`  ${formatOutput(node, wrongOutput)}`);
  }
  return lines.join("\n");
}

export function formatOutput(node: string, { receiver, body }: Output): string {
  return receiver === "" ? quoteLine(String(body)) : `${node} → ${receiver}  ${formatBody(body)}`;
}

function formatBody(body: ExactJson): string {
  const text = printExactJson(body);
  return text.length > MAX_BODY_LENGTH ? `${text.slice(0, MAX_BODY_LENGTH)}…` : text;
}
