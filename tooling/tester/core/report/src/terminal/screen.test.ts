import {
  type Finding,
  plainStory,
  render as renderPhrase,
  type StoryStep,
} from "@gossip-glomers/diagnostics";
import { TraceBuilder } from "@gossip-glomers/engine/testing";
import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { ANY_PHRASE as phrase } from "../phrase.fixture.ts";
import { renderLead } from "./findings.ts";
import { renderScreen } from "./screen.ts";
import { createStyle } from "./style.ts";

const step: StoryStep = {
  role: "answer",
  sentence: "n0 answers 7",
  phrase,
  at: 0,
  node: "n0",
  message: 1,
  source: { file: `${"folder/".repeat(8)}node.js`, line: 9 },
};

const failure: Finding = {
  kind: "not-json",
  severity: "error",
  summary: "",
  story: plainStory(phrase),
  operations: [],
  messages: [],
  details: [],
  phrases: { summary: [], details: [] },
};

function render(steps: readonly StoryStep[], logged: readonly string[] = []): readonly string[] {
  const trace = new TraceBuilder();
  trace.message(1, "lin-kv", "n0", { type: "error", code: 20, text: "key does not exist", in_reply_to: 1 });
  const logs = logged.map((line) => ({ kind: "log", at: 2e9, node: "n0", line }) as const);
  const run = runOfEvents([...trace.run().events, ...logs]);
  const finding = { ...failure, story: { ...failure.story, steps } };
  const screen = { lead: "INVALID", finding, code: null };
  return renderScreen({ run, valid: false, findings: [finding] }, screen, createStyle(false, 100)).split(
    "\n",
  );
}

test("an error stands under the headline, but the echo of a service's reply is not on the screen", () => {
  const rows = render([step], ["read error: key does not exist", "poll error: no such log"]);
  const params = { nodes: ["n0"], text: "poll error: no such log", count: 1, frame: null };
  expect(rows[1]?.trim()).toBe(renderPhrase({ id: "error-logged", params }));
  expect(rows.join("\n")).not.toContain("key does not exist");
});

test.each(["WARN  ", "2026-01-01T00:00:00.000Z WARN  ", ""])(
  "shows an invalid option that was logged after %j",
  (prefix) => {
    const text = 'node.sleep ignores "ms". Valid options: signal.';
    const rows = render([step], [`${prefix}Invalid option: ${text}`]);
    expect(rows[1]?.trim()).toBe(
      renderPhrase({ id: "option-warning-logged", params: { nodes: ["n0"], text } }),
    );
  },
);

test("ends with one line for each kind of warning about the nodes", () => {
  const kinds = [
    "duplicate-reply",
    "duplicate-reply",
    "stale-element",
    "never-read",
    "undecided",
    "vanished-write",
  ] as const;
  const warnings = kinds.map((kind): Finding => {
    const story = { ...failure.story, headline: `${kind}.`, because: "A cause." };
    return { ...failure, kind, severity: "warning", story };
  });
  const finding: Finding = { ...failure, kind: "lost-element" };
  const judged = { run: runOfEvents([]), valid: false, findings: [finding, ...warnings] };
  expect(renderScreen(judged, { lead: "INVALID", finding, code: null }, createStyle(false))).toBe(
    "INVALID\n\nWARNING  duplicate-reply.\nWARNING  vanished-write.",
  );
});

test("a race of an earlier run stands beneath the headline as such, with its remedy and its code", () => {
  const line = {
    id: "detail-source-line",
    params: { line: "main.go:81", text: "n++" },
    repeats: "code",
  } as const;
  const because = [
    { id: "accessed-at-once", params: { node: "n1" } },
    { id: "advice-lock-both-lines", params: {} },
  ] as const;
  const story = {
    ...failure.story,
    headline: "Data race on n.",
    phrases: { ...failure.story.phrases, because, quotes: [line] },
  };
  const race: Finding = { ...failure, kind: "data-race", story };
  const lead = renderLead(
    "INVALID",
    { headline: "5 is lost.", because: "" },
    [failure],
    createStyle(false),
    race,
  );
  expect(lead.split("\n")).toEqual([
    "INVALID  5 is lost.",
    "         Also found, in an earlier run: Data race on n. Hold the same mutex for both accesses.",
    "           main.go:81: n++",
  ]);
});
