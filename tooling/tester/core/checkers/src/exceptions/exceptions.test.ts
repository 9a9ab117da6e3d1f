import { printEdn, runOfEvents } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { exceptionally, MALFORMED } from "../../test/exceptions/examples.ts";
import { checkExceptions } from "./exceptions.ts";

describe("checkExceptions", () => {
  test("has an empty result if there are no exceptions", () => {
    expect(checkExceptions(runOfEvents([]))).toStrictEqual({
      valid: true,
      result: {},
      analysis: { kind: "exceptions", operations: [] },
    });
  });

  test("counts by class, the most frequent first, each with its first operation", () => {
    const { valid, result } = checkExceptions(
      runOfEvents(exceptionally(["a bug", MALFORMED, MALFORMED]).events),
    );
    expect(valid).toBe(true);
    expect(printEdn(result.exceptions ?? null)).toMatch(
      /^\(\{:count 2, :class clojure\.lang\.ExceptionInfo, :example #jepsen\.history\.Op\{:index 3, .*\} \{:count 1, :class TypeError, /,
    );
  });
});
