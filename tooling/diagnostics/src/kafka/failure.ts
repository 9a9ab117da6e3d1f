/** Explains histories on which Maelstrom's own analysis throws. */

import type { LogCase, MaelstromFailure, MaelstromFailureKind } from "@gossip-glomers/checkers";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import type { Claim } from "../wording/claim.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { type Logs, named } from "./logs.ts";
import { shown } from "./shown.ts";

const ADVICE: {
  readonly [kind in MaelstromFailureKind]: {
    readonly severity: Finding["severity"];
    readonly advice: readonly Phrase[];
  };
} = {
  phantom: { severity: "error", advice: [] },
  "negative-offset": { severity: "error", advice: [phrase("advice-count-from-zero")] },
  "only-empty-polls": { severity: "warning", advice: [phrase("advice-omit-empty-keys")] },
  "nothing-polled": { severity: "warning", advice: [] },
};

export function failureFindings(logs: Logs, { kind, cases }: MaelstromFailure): readonly Finding[] {
  const { severity, advice } = ADVICE[kind];
  // That polls miss the messages of a key is told by itself.
  const told =
    kind === "only-empty-polls" ? cases.filter(({ key }) => !logs.analysis.writerOf.has(key)) : cases;
  const stories = told.map((one) => () => storyOf(logs, kind, one));
  const all = [phrase("advice-maelstrom-analysis-fails"), ...advice];
  return buildFindings(logs.run, kind, severity, stories, all);
}

function storyOf(logs: Logs, kind: MaelstromFailureKind, one: LogCase): FindingCase {
  const { key, operations } = one;
  const [[value = null], [offset = 0]] = [one.values, one.offsets ?? []];
  const it = { key, value };
  const node = logs.run.operationEvents.get(operations[0]?.index ?? -1)?.node ?? "A poll";
  const headlines: { readonly [kind in MaelstromFailureKind]: Claim } = {
    phantom: { kind: "sent-by-nobody", ...named(it), node },
    "negative-offset": { kind: "has-offset", ...named(it), offset },
    "only-empty-polls": { kind: "always-empty", key: shown(key) },
    "nothing-polled": { kind: "odd", oddity: "nothing-polled" },
  };
  return logs.tell(headlines[kind], it, operations);
}
