import { type Finding, type FindingKind, phrase, plainFinding } from "@gossip-glomers/diagnostics";
import { expect, test } from "vitest";
import { PARTS } from "./challenges.ts";
import { getCondition } from "./conditions.ts";
import { findHeadlineCondition } from "./headline-condition.ts";

const DECIDED = getCondition("no-storm");

function createFinding(kind: FindingKind): Finding {
  return plainFinding(kind, "error", { headline: phrase("anomaly-unexplained") });
}

function quote(partId: string, kinds: readonly FindingKind[]): string | undefined {
  const part = PARTS.find(({ id }) => id === partId);
  if (part === undefined) throw new Error(`there is no part ${partId}`);
  return findHeadlineCondition(part, kinds.map(createFinding), DECIDED)?.id;
}

test.each<[part: string, kinds: FindingKind[], condition: string | undefined]>([
  ["5b", ["malformed-reply", "unseen"], "protocol"],
  ["5b", ["unseen", "malformed-reply"], "messages-arrive"],
  ["5b", ["G1a"], "only-sent-messages"],
  ["6c", ["G1a"], "read-committed"],
  ["6c", ["changed-answer", "G1b"], "all-steps"],
  ["3c", ["silent-node", "lost-element"], "replies"],
  ["6b", ["uncaught-error", "unread-write", "unavailable"], "availability"],
  ["3c", ["uncaught-error", "lost-element"], undefined],
  ["3d", ["missed-limit", "stale-element"], DECIDED.id],
])("in %s, the findings %j quote %s", (part, kinds, condition) => {
  expect(quote(part, kinds)).toBe(condition);
});

test("an isolation anomaly that an altered reply explains quotes the condition about replies", () => {
  const requested = { f: "w", key: "1", value: "2" } as const;
  const headline = phrase("txn-reply-alters-step", { node: "n0", requested, returned: null });
  const findings = [plainFinding("G1a", "error", { headline })];
  const parts = PARTS.filter(({ id }) => id === "6c");
  expect(parts.map((part) => findHeadlineCondition(part, findings, DECIDED)?.id)).toEqual(["all-steps"]);
});
