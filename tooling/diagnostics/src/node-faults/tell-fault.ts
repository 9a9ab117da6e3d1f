/** Each fault of a node as a story: what it did, why that matters, and what to do instead. */
import { bodyField, findInterleavedLine, type Run } from "@gossip-glomers/checkers";
import { isClient, isExactRecord, type NodeFaultEvent, readExactJson } from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import type { ClaimedCase } from "../finding/build-case.ts";
import { messageStep } from "../steps/steps.ts";
import { explainExit } from "../triage/crash.ts";
import { explainExcessiveOutput } from "../triage/excessive-output.ts";
import type { Claim } from "../wording/claim.ts";
import { capitalize } from "../wording/english.ts";
import { firstWords, quoteExcerpt } from "../wording/excerpts.ts";
import { type Advice, listPhrases, type Phrase, phrase } from "../wording/phrase.ts";
import { tellLateReply } from "./late-reply.ts";

const NEVER_AGAIN = phrase("advice-maelstrom-mutes-node");
const ONE_AT_A_TIME = phrase("advice-print-in-one-call");

/** Its details are what the node printed. */
export function tellFault(run: Run, event: NodeFaultEvent): ClaimedCase {
  const { node, at, fault } = event;
  switch (fault.fault) {
    case "not-json": {
      const double = findInterleavedLine(run, event)?.fault;
      return double?.fault === "trailing-text"
        ? // The empty line says nothing; the one before it has the two messages.
          printed(run, event, double.line, { kind: "printed-two-and-a-gap", node }, ONE_AT_A_TIME)
        : tellText(run, event, fault.line, fault.reason);
    }
    case "malformed-message": {
      const broken = { kind: "is-broken", node, text: capitalize(firstWords(fault.reason, 12)) } as const;
      const advice = [phrase("advice-envelope-fields"), NEVER_AGAIN];
      return printed(run, event, fault.line, { kind: "has-a-wrong-envelope", node }, advice, [broken]);
    }
    case "unknown-address": {
      const kind = isSender(fault.line, fault.address) ? "sent-as-nobody" : "sent-to-nobody";
      const advice = [phrase("advice-known-addresses"), NEVER_AGAIN];
      return printed(run, event, fault.line, { kind, node, text: quoteExcerpt(fault.address, 3) }, advice);
    }
    case "late-reply":
      return tellLateReply(run, event);
    case "exited":
      return explainExit(run, node, fault, at);
    case "trailing-text": {
      const advice = phrase("advice-end-with-newline");
      const told = printed(run, event, fault.line, { kind: "printed-two", node }, advice);
      return {
        ...told,
        details: [
          phrase("detail-output", { stream: "stdout", line: fault.line }),
          phrase("detail-lost-text", { text: fault.text }),
        ],
      };
    }
    case "flood":
      return explainExcessiveOutput(run, node, fault, at);
    case "data-race":
    case "deadlock":
    case "blocked-handler":
      throw new Error(`${fault.fault} of ${node} is explained in the folder concurrency`);
    case "repeated":
      throw new Error(`tellFault: ${fault.of} of ${node} is told with those that were recorded`);
  }
}

/** A line that is no JSON. */
function tellText(run: Run, event: NodeFaultEvent, line: string, reason: string): ClaimedCase {
  const { node } = event;
  const print = (headline: Claim, advice?: Phrase, claims: readonly Claim[] = []) =>
    printed(run, event, line, headline, [NEVER_AGAIN, ...listPhrases(advice)], claims);
  if (line.trim() === "")
    return print({ kind: "printed-an-empty-line", node }, phrase("advice-print-only-messages"));
  // What begins like a message was meant as one; anything else, as "[n0] ready", was meant for a person.
  if (!/^\s*[{\ufeff]/.test(line))
    return print({ kind: "printed-text", node }, phrase("advice-log-to-stderr"), [
      { kind: "first-such-line", node, text: quoteExcerpt(line, 8) },
    ]);
  if (line.split('"dest"').length > 2 && line.split('"body"').length > 2)
    return print({ kind: "printed-two-mixed", node }, ONE_AT_A_TIME);
  const text = capitalize(firstWords(reason, 24));
  return print({ kind: "printed-no-json", node }, undefined, [{ kind: "is-broken", node, text }]);
}

/** Which end of the message is unknown. */
function isSender(line: string, address: string): boolean {
  const message = readExactJson(line);
  return isExactRecord(message) && message.src === address && message.dest !== address;
}

/** What a node printed, after the message that it had got last. */
function printed(
  run: Run,
  { node, at }: NodeFaultEvent,
  line: string,
  headline: Claim,
  advice: Advice,
  claims: readonly Claim[] = [],
): ClaimedCase {
  const journal = Journal.of(run);
  const before = journal.deliveriesTo(node).findLast((arrival) => journal.timeAt(arrival.position) <= at);
  const sentence = phrase("step-prints", { node, text: quoteExcerpt(line, 8) });
  return {
    ...{ headline, claims, advice },
    steps: [
      ...(before === undefined ? [] : [messageStep(run, before.message)]),
      { role: "answer", phrase: sentence, at, node, isWrong: true, isGuilty: true },
    ],
    details: [phrase("detail-output", { stream: "stdout", line })],
    messages: requestsIn(run, node, line),
  };
}

/** The requests that a line was to answer, told by the clients' names and the numbers: then it explains why those had no answer. */
function requestsIn(run: Run, node: string, line: string): readonly number[] {
  const numbers = [...line.matchAll(/in_reply_to\W+(\d+)/g)].map(([, number]) => Number(number));
  return [...run.messages.values()].flatMap((message) => {
    const { id, src, dest } = message;
    const isMeant = dest === node && isClient(src) && numbers.includes(Number(bodyField(message, "msg_id")));
    return isMeant && new RegExp(`\\b${src}\\b`).test(line) ? id : [];
  });
}
