import { checkUniqueIds } from "@gossip-glomers/checkers";
import { expect, test } from "vitest";
import { LogRun } from "../../test/kafka/log-run.ts";
import { RunBuilder } from "../../test/run-builder.ts";
import type { Finding } from "../finding/finding.ts";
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

/** Returns the first finding as it would be if its cause were unknown. */
function diagnoseLog(run: LogRun): Finding {
  const [finding] = run.diagnose();
  if (finding === undefined) throw new Error("the run has no finding");
  const { signature: _, ...unexplained } = finding;
  return unexplained;
}

const FIRST = { value: 1, offset: 0 };
const SECOND = { value: 2, offset: 1 };

test("without a cause, findings of one kind are the same bug only if they state the same symptom", () => {
  const share = (value: number): Finding => {
    const rival = { value, offset: 0 };
    return diagnoseLog(new LogRun().send("n0", FIRST).send("n0", rival).poll("n0", [FIRST]));
  };
  const moved = diagnoseLog(
    new LogRun()
      .send("n0", FIRST)
      .send("n0", SECOND)
      .poll("n0", [{ value: 2, offset: 0 }]),
  );
  expect(moved.kind).toBe(share(2).kind);
  expect(hasSameDiagnosis(share(2), share(3))).toBe(true);
  expect(hasSameDiagnosis(share(2), moved)).toBe(false);
});

test("two properties of one invariant are different bugs", () => {
  const finding = diagnoseLog(new LogRun().send("n0", FIRST).poll("n0", []));
  const violate = (name: string): Finding => ({ ...finding, symptom: { type: "property", name } });
  expect(hasSameDiagnosis(violate("order"), violate("order"))).toBe(true);
  expect(hasSameDiagnosis(violate("order"), violate("length"))).toBe(false);
});

test("a missing record is the same bug if it is the only one, however often it is polled", () => {
  const amongOthers = new LogRun().send("n0", FIRST).send("n0", SECOND).poll("n0", [FIRST]);
  const alone = new LogRun().send("n0", FIRST).poll("n0", []).poll("n0", []).poll("n0", []);
  expect(hasSameDiagnosis(diagnoseLog(amongOthers), diagnoseLog(alone))).toBe(true);
});

test("a model finding is identified by its symptom, whatever its headline", () => {
  const symptom = { type: "operation", f: "read", outcome: "ok", error: null } as const;
  const shared = diagnoseLog(
    new LogRun().send("n0", FIRST).send("n0", { value: 2, offset: 0 }).poll("n0", [FIRST]),
  );
  const { story } = diagnoseLog(new LogRun().send("n0", FIRST).poll("n0", []));
  expect(hasSameDiagnosis(shared, { ...shared, story })).toBe(false);
  expect(hasSameDiagnosis({ ...shared, symptom }, { ...shared, story, symptom })).toBe(true);
});
