import { describe, expect, test } from "vitest";
import type { Operation, OperationType, Process } from "../operation.ts";
import { markFinalReads } from "./final-reads.ts";

/** Builds a counter's history from lines such as `0 add` (an invocation) and `0 add ok` (a completion). */
function history(...script: readonly string[]): Operation[] {
  return script.map((line, index): Operation => {
    const [process = "", f = "", type = "invoke"] = line.split(" ");
    return { index, time: index, type: parseType(type), process: parseProcess(process), f, value: 1 };
  });
}

function parseType(word: string): OperationType {
  return word === "ok" || word === "fail" || word === "info" ? word : "invoke";
}

function parseProcess(word: string): Process {
  return word === "nemesis" ? word : Number(word);
}

/** Returns the indices of the operations that are marked as final. */
function finalIndices(...script: readonly string[]): readonly number[] {
  return markFinalReads(history(...script)).flatMap(({ index, final }) => (final ? [index] : []));
}

describe("markFinalReads", () => {
  test("marks the invocation and completion of each thread's last read", () => {
    expect(
      finalIndices(
        "0 add",
        "1 read",
        "1 read ok",
        "0 add ok",
        "nemesis stop-partition info",
        "1 read",
        "0 read",
        "1 read ok",
        "0 read ok",
      ),
    ).toStrictEqual([5, 6, 7, 8]);
  });

  test("follows a thread to its next process after an info", () => {
    expect(
      finalIndices("0 add", "1 add", "1 add ok", "0 add info", "2 read", "1 read", "2 read ok", "1 read ok"),
    ).toStrictEqual([4, 5, 6, 7]);
  });

  test("marks nothing if the run ended before its final reads", () => {
    expect(
      finalIndices("0 read", "0 read ok", "1 read", "1 read ok", "0 read", "0 read ok", "1 add"),
    ).toStrictEqual([]);
    expect(finalIndices("0 add", "1 read", "1 read ok", "1 read", "1 read ok")).toStrictEqual([]);
  });

  test("leaves a set's history unchanged", () => {
    const set = history("0 add", "0 add ok", "0 read", "0 read ok").map(
      (operation): Operation => ({ ...operation, value: operation.f === "read" ? [1] : 1 }),
    );
    expect(markFinalReads(set)).toBe(set);
  });
});
