import type { StoryStep } from "@gossip-glomers/diagnostics";
import { expect, test } from "vitest";
import { ANY_PHRASE as phrase } from "../phrase.fixture.ts";
import { renderCompactDiagram, renderSequenceDiagram } from "./sequence-diagram.ts";
import { createStyle } from "./style.ts";

function draw(steps: readonly StoryStep[], columns: number): readonly string[] {
  return renderSequenceDiagram(steps, createStyle(false, columns));
}

const steps: readonly StoryStep[] = [
  {
    role: "request",
    sentence: "n1 is given 7",
    phrase,
    at: 1.5e9,
    node: "n1",
    operation: 4,
    message: 9,
    gives: ["n1"],
  },
  {
    role: "cut",
    sentence: "the network is cut: n0 n2 | n1",
    phrase,
    at: 1.6e9,
    sides: [["n0", "n2"], ["n1"]],
  },
  {
    role: "lost",
    sentence: "n1 tells n0, in vain",
    phrase,
    at: 1.7e9,
    node: "n1",
    to: "n0",
    isRootCause: true,
  },
  { role: "told", sentence: "n0 tells n2 something else", phrase, at: 2e9, node: "n0", to: "n2" },
  { role: "killed", sentence: "n1 is killed", phrase, at: 11e9, node: "n1" },
  { role: "answer", sentence: "n2 answers a read without 7", phrase, at: 12e9, node: "n2", isWrong: true },
];

test("draws one lifeline per node, ordered by side of the partition", () => {
  expect(draw(steps, 80)).toEqual([
    "          n0    n2    n1    (┃ once a node has received the value)",
    "   1.500  │     │     ●     n1 is given 7  (operation 4, message 9)",
    "   1.600  ┄┄┄┄┄┄┄┄┄┄┄┄┄     the network is cut: n0 n2 | n1",
    "▶  1.700  │ ✕───┼─────┤     n1 tells n0, in vain",
    "   2.000  ├─────▶     ┃     n0 tells n2 something else",
    "  11.000  │     │     ╳     n1 is killed",
    "  12.000  │     ✗           n2 answers a read without 7",
  ]);
});

test("keeps a lifeline bold once its node was sent the value, even if the node loses it", () => {
  const write = {
    role: "request",
    sentence: "n0 is given 7",
    phrase,
    at: 1e9,
    node: "n0",
    gives: ["n0"],
  } as const;
  const forgets = {
    role: "told",
    sentence: "n1 tells n0",
    phrase,
    at: 3e9,
    node: "n1",
    to: "n0",
    takes: ["n0"],
  } as const;
  const reply = { role: "answer", sentence: "n1 answers", phrase, at: 4e9, node: "n1" } as const;
  const lines = draw([write, { ...reply, at: 2e9 }, forgets, { ...reply, at: 4e9 }], 80);
  expect(lines.map((line) => line.slice(9, 17).trim())).toEqual([
    "n0    n1",
    "●     │",
    "┃     ○",
    "◀─────┤",
    "┃     ○",
  ]);
});

test("makes a lifeline bold when the message arrives, not when it is sent", () => {
  const gossip = {
    role: "told",
    sentence: "n0 tells n1",
    phrase,
    node: "n0",
    to: "n1",
    gives: ["n1"],
  } as const;
  const reply = { role: "answer", sentence: "n1 answers", phrase, node: "n0" } as const;
  const steps = [
    { ...gossip, at: 1e9, arrives: 3e9 },
    { ...reply, at: 2e9 },
    { ...reply, at: 3e9 },
  ];
  expect(draw(steps, 80).map((line) => line.slice(9, 17).trim())).toEqual([
    "n0    n1",
    "├─────▶",
    "○     │",
    "○     ┃",
  ]);
});

test("puts services after the nodes, with their full names", () => {
  const request = { role: "told", sentence: "n0 asks", phrase, at: 1e9, node: "n0", to: "lin-kv" } as const;
  expect(draw([request], 80)[0]).toBe("         n0     lin-kv");
});

test("wraps sentences beside the lifelines", () => {
  expect(draw(steps.slice(0, 1), 52)).toEqual([
    "         (┃ once a node has received the value)",
    "         n1",
    "  1.500  ●     n1 is given 7",
    "         ┃     (operation 4, message 9)",
  ]);
});

test("leaves out the lifelines if there are too many nodes to fit", () => {
  const many = Array.from(
    { length: 9 },
    (_, n): StoryStep => ({ role: "answer", sentence: `n${n} answers`, phrase, at: n, node: `n${n}` }),
  );
  expect(draw(many, 60).slice(0, 2)).toEqual(["  0.000  n0 answers", "  0.000  n1 answers"]);
});

test("keeps a message's id whole beside a long path", () => {
  const source = { file: `${"folder/".repeat(8)}main.go`, line: 230 };
  const sentence = "n1 answers a poll from offset 1 with nothing of key 8";
  const step: StoryStep = { role: "answer", sentence, phrase, at: 0, node: "n1", message: 619, source };
  for (let columns = 70; columns <= 100; columns++)
    expect(draw([step], columns).join("\n")).toContain("message 619");
});

test("a compact diagram gives a line of code a row of its own once, and again for the marked step", () => {
  const source = { file: "a/long/path/to/the/node.ts", line: 27 };
  const told = {
    role: "told",
    sentence: "n0 tells n1 of its new total",
    phrase,
    at: 0,
    node: "n0",
    to: "n1",
  } as const;
  const repeats = [1, 2, 3].map((message) => ({ ...told, source, message, isRootCause: message === 3 }));
  const rows = renderCompactDiagram(repeats, createStyle(false, 70));
  expect(rows.join("\n").match(/\(.*\)/g)).toEqual([
    "(message 1, a/long/path/to/the/node.ts:27)",
    "(message 2)",
    "(message 3, a/long/path/to/the/node.ts:27)",
  ]);
});
