import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Metrics, PARTS } from "@gossip-glomers/challenges";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { createRecordedOutput } from "../../terminal/recorded-output.fixture.ts";
import { findLastMissedPart } from "./course-order.ts";
import { planNextStep } from "./next-step.ts";

const directory = mkdtempSync(join(tmpdir(), "glomers-next-"));
afterAll(() => rmSync(directory, { recursive: true }));

function planAfter(id: string) {
  const part = PARTS.find((candidate) => candidate.id === id);
  if (part === undefined) throw new Error(`there is no part ${id}`);
  const context = { directory, entryPoint: "", env: {}, output: createRecordedOutput() };
  const entry = { kind: "module", file: "old.mjs", args: [] } as const;
  const program = { entry, origin: "named", path: join(directory, "old.mjs") } as const;
  return planNextStep(part, program, { store: [], args: [] }, context);
}

it("a pass leads to the folder's own program for the next part, if one is named after it", () => {
  writeFileSync(join(directory, "3d.mjs"), '"broadcast_ok"');
  expect(planAfter("3b")?.command).toBe("glomers challenges 3c --module old.mjs");
  expect(planAfter("3c")?.command).toBe("glomers challenges 3d");
});

it("a pass leads to a program that handles the next challenge, and not to a new template", () => {
  writeFileSync(join(directory, "old.mjs"), '"echo_ok"; "generate_ok"');
  onTestFinished(() => rmSync(join(directory, "old.mjs")));
  expect(planAfter("1")?.command).toBe("glomers challenges 2");
});

it("a pass of a node on the library leads to the library", () => {
  writeFileSync(join(directory, "old.mjs"), 'import { gCounter } from "@gossip-glomers/protocol";');
  onTestFinished(() => rmSync(join(directory, "old.mjs")));
  expect(planAfter("4")?.command).toBe("glomers new kafka --library -w kafka --empty");
});

it.each([
  [55, "3e"],
  [15, "3d"],
])("after %d messages per operation in 3d, the last part that is missed is %s", (messages, id) => {
  const metrics: Metrics = new Map([
    ["msgs/op", messages],
    ["median latency", 700],
    ["max latency", 900],
  ]);
  const parts = PARTS.filter((part) => part.id === "3d");
  expect(parts.map((part) => findLastMissedPart(part, metrics).id)).toEqual([id]);
});
