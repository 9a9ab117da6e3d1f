import { checkEcho, judge } from "@gossip-glomers/checkers";
import { echoRun } from "@gossip-glomers/checkers/testing";
import { type NodeFault, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import type { Finding } from "../finding/finding.ts";
import { abridgeFindings } from "./abridge.ts";
import { diagnose } from "./diagnose.ts";

const OPTIONS = { maelstromCompat: false, availability: null };
const STRAY_LINE: NodeFault = { fault: "not-json", line: "hello", reason: "no" };
const LATE_REPLY: NodeFault = { fault: "late-reply", line: "", client: "c1", request: 1 };

function diagnoseFault(
  fault: NodeFault,
  { atMs = 200, isCutShort = false, isUnknownToMaelstrom = false } = {},
): readonly Finding[] {
  const script = echoRun();
  script.fault(atMs, "n0", fault);
  const run = runOfEvents(script.events);
  return diagnose(run, judge(run, checkEcho, OPTIONS), { ...OPTIONS, isCutShort, isUnknownToMaelstrom })
    .findings;
}

function findNote([first]: readonly Finding[]): unknown {
  return first?.story.phrases.because.find(({ id }) => id === "maelstrom-verdict")?.params;
}

test.each([STRAY_LINE, LATE_REPLY])(
  "Maelstrom's verdict is uncertain after $fault, which mutes the node",
  (fault) => {
    expect(findNote(abridgeFindings(diagnoseFault(fault)))).toMatchObject({ verdict: "may accept" });
  },
);

test.each([{ atMs: 0 }, { isCutShort: true }, { isUnknownToMaelstrom: true }])(
  "no verdict is claimed for a run that Maelstrom would not judge: %j",
  (circumstances) => {
    expect(findNote(abridgeFindings(diagnoseFault(STRAY_LINE, circumstances)))).toBeUndefined();
  },
);

test("Maelstrom accepts a valid run that fails only a rule of its challenge", () => {
  const findings = diagnoseFault({ fault: "trailing-text", line: "{}{}", text: "{}" });
  expect(findNote(abridgeFindings(findings, { isValid: true }))).toMatchObject({ verdict: "accepts" });
});

test("a shrunk run supplies the headline, but Maelstrom's verdict is about the original run", () => {
  const accepted = diagnoseFault(LATE_REPLY);
  const rejected = diagnoseFault(STRAY_LINE, { atMs: 0 });
  const abridged = abridgeFindings(accepted, { shrunk: rejected });
  expect(abridged.map(({ kind }) => kind)).toEqual(["not-json"]);
  expect(findNote(abridged)).toEqual({ verdict: "may accept", isOriginalOnly: true });
  expect(findNote(abridgeFindings(rejected, { shrunk: accepted }))).toBeUndefined();
});
