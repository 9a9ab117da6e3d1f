/**
 * Errors whose code is no number, or none that Maelstrom knows. Nobody can tell then whether the operation
 * happened (MAELSTROM.md 7.3): a node that refuses every second cas with `"code": "22"` gets a history in which almost
 * anything is allowed, and a verdict that says little.
 */

import { bodyField, type Run, typeOf } from "@gossip-glomers/checkers";
import { isClient, printExactJson, type SendEvent } from "@gossip-glomers/history";
import { buildCase } from "../finding/build-case.ts";
import { buildFindingsByNode } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { messageStep } from "../steps/steps.ts";
import type { Claim } from "../wording/claim.ts";
import { firstWords, truncateLine } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";

/** Maelstrom's codes; those from 1000 on are for everybody's own use. */
const KNOWN: ReadonlySet<number> = new Set([0, 1, 10, 11, 12, 13, 14, 20, 21, 22, 30]);
const FIRST_OWN = 1000;

/** A warning for each node that answers clients so. */
export function tellUnreadableErrors(run: Run): readonly Finding[] {
  const unreadable = [...run.messages.values()].flatMap((error) => {
    const isAnswer = isClient(error.dest) && !isClient(error.src) && typeOf(error) === "error";
    const headline = isAnswer ? whatIsWrong(error) : null;
    return headline === null ? [] : [{ error, headline }];
  });
  const nodeOf = ({ error }: { readonly error: SendEvent }) => error.src;
  return buildFindingsByNode(run, "unreadable-error", "warning", unreadable, nodeOf, ({ error, headline }) =>
    buildCase({
      headline: { ...headline, messages: [error.id] },
      advice: phrase("advice-use-known-error-code"),
      steps: [messageStep(run, error, { isWrong: true, isGuilty: true })],
      ...{ at: error.at, node: error.src, operations: [], messages: [error.id] },
      details: [
        phrase("detail-message", { number: error.id, text: truncateLine(printExactJson(error.body)) }),
      ],
    }),
  );
}

function whatIsWrong(error: SendEvent): Claim | null {
  const [node, code] = [error.src, bodyField(error, "code")];
  if (code === undefined) return { kind: "error-without-a-code", node };
  // Codes are whole numbers, and 11.0 is none.
  const isNumber = typeof code === "number" || typeof code === "bigint";
  if (isNumber && (KNOWN.has(Number(code)) || code < 0 || code >= FIRST_OWN)) return null;
  return { kind: "code-is-unknown", node, text: firstWords(printExactJson(code), 3) };
}
