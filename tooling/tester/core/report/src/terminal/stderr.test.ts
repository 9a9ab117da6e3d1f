import { expect, test } from "vitest";
import { renderStderr } from "./stderr.ts";

const SENT = 'Sent {"src":"n0","dest":"c1","body":{"type":"read_ok"}}';

function render(logs: Record<string, string[]>): string {
  return renderStderr({ nodeLogs: new Map(Object.entries(logs)) }).join("");
}

test("quotes the last line that is not blank", () => {
  expect(render({ n0: [SENT, "queue is full", ""] })).toBe(
    "Stderr      n0, the last of 3 lines: queue is full",
  );
});

test.each([SENT, JSON.stringify(SENT), 'Received {c1 n0 {"type":"read"}}', "}"])("leaves out %s", (line) => {
  expect(render({ n0: [line] })).toBe("");
});

test("keeps an error that quotes a message", () => {
  expect(render({ n0: [`Error: no handler for ${SENT}`] })).toContain("Error: no handler");
});

test("removes colours, and escapes other control characters", () => {
  expect(render({ n0: ["\u001b[1;32mINFO\u001b[0m \u001b[2Jready"] })).toBe(
    String.raw`Stderr      n0: INFO \u001b[2Jready`,
  );
});

test("quotes a text once, and at most three nodes", () => {
  expect(render({ n0: ["a"], n1: ["a"], n2: ["b"], n3: ["c"], n4: ["d"] }).split("\n")).toEqual([
    "Stderr      n0: a",
    "Stderr      n2: b",
    "Stderr      n3: c",
    "Stderr      1 more node wrote other lines",
  ]);
});
