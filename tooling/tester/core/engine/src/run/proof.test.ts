import { type Finding, type FindingKind, phrase, plainFinding } from "@gossip-glomers/diagnostics";
import { expect, test } from "vitest";
import { isWrongAnswer, provesBug } from "./proof.ts";

const finding = (kind: FindingKind, severity: Finding["severity"] = "error"): Finding =>
  plainFinding(kind, severity, { headline: phrase("case-unexplained") });

test.each(["exited", "not-json", "malformed-reply", "duplicate-id", "not-linearizable"] as const)(
  "load cannot cause %s",
  (kind) => expect(provesBug(finding(kind))).toBe(true),
);

test.each(["late-reply", "unavailable", "lost-element"] as const)("load can cause %s", (kind) =>
  expect(provesBug(finding(kind))).toBe(false),
);

test.each([
  ["duplicate-id", true],
  ["not-json", true],
  ["exited", false],
  ["blocked-handler", false],
  ["lost-element", false],
] as const)("%s proves a bug even in a node that waits in vain: %s", (kind, isWrong) =>
  expect(isWrongAnswer(finding(kind))).toBe(isWrong),
);

test("a warning does not decide whether a part is run again", () => {
  expect(provesBug(finding("duplicate-reply", "warning"))).toBe(false);
});

test("load cannot cause a missing reply that an uncaught error explains", () => {
  expect(provesBug(finding("unresponsive"))).toBe(false);
  expect(provesBug({ ...finding("unresponsive"), traits: { mayBeDueToLoad: false } })).toBe(true);
});
