import { checkUniqueIds } from "@gossip-glomers/checkers";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import type { Finding } from "../finding.ts";
import { hasSameDiagnosis } from "./same-diagnosis.ts";

function diagnose(build: (run: RunBuilder) => void): Finding {
  const run = new RunBuilder();
  build(run);
  const [finding] = run.diagnose(checkUniqueIds);
  if (finding === undefined) throw new Error("the run has no finding");
  return finding;
}

function crash(node: string, ...stderr: readonly string[]): Finding {
  return diagnose((run) => run.fault(node, { fault: "exited", code: 1, signal: null, stdout: [], stderr }));
}

function panic(node: string, line: number): Finding {
  return crash(node, "panic: boom", "goroutine 1 [running]:", "main.main()", `\t/me/main.go:${line}`);
}

function replyWith(node: string, fields: { readonly [name: string]: number }): Finding {
  return diagnose((run) =>
    run.replyMalformed(run.call(node, { type: "generate" }), { type: "generate_ok", ...fields }),
  );
}

test("crashes are the same bug if they have the same frame, on whichever node", () => {
  expect(hasSameDiagnosis(panic("n3", 41), panic("n0", 41))).toBe(true);
  expect(hasSameDiagnosis(panic("n3", 41), panic("n3", 42))).toBe(false);
});

test("crashes without a frame are the same bug if their errors differ only in numbers", () => {
  expect(hasSameDiagnosis(crash("n1", "KeyError: 17"), crash("n0", "KeyError: 3"))).toBe(true);
  expect(hasSameDiagnosis(crash("n1", "KeyError: 17"), crash("n1", "IndexError: 17"))).toBe(false);
});

test("malformed replies are the same bug if the same field is wrong", () => {
  expect(hasSameDiagnosis(replyWith("n1", {}), replyWith("n0", {}))).toBe(true);
  expect(hasSameDiagnosis(replyWith("n1", {}), replyWith("n1", { id: 1, extra: 1 }))).toBe(false);
});

test("findings of different kinds are different bugs", () => {
  expect(hasSameDiagnosis(replyWith("n0", {}), panic("n0", 1))).toBe(false);
});
