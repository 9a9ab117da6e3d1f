import { itemsOf, Keyword, type Operation, printEdn, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkKafka } from "../../src/maelstrom/kafka.ts";
import { MalformedOperationError } from "../../src/run/malformed-operation.ts";
import { historyOf } from "../script-lines.ts";
import {
  editedLog,
  LAST_POLL,
  LOG_EDITS,
  SWAPPED_OFFSETS,
  UNRECORDED_POLLS_LOG,
  VALID_LOG,
} from "./examples.ts";

function check(history: readonly Operation[]) {
  const verdict = checkKafka(runOfHistory(history), { maelstromCompat: true });
  const types = itemsOf(verdict.result["bad-error-types"]) ?? [];
  const errorTypes = types.map((type) => (type instanceof Keyword ? type.name : ""));
  return { verdict, valid: verdict.valid, errorTypes };
}

const checkEdited = (from: string, to: string) => check(editedLog(from, to));

test("null for a key without new messages is an empty list", () => {
  const history = (messages: string) =>
    historyOf(`${VALID_LOG}\n13 invoke poll [[:poll]]\n13 ok poll [[:poll {"7" ${messages}}]]`);
  expect(check(history("nil")).valid).toBe(true);
  expect(check(history("nil")).verdict.result).toStrictEqual(check(history("[]")).verdict.result);
});

test("a correct log is valid", () => {
  expect(check(historyOf(VALID_LOG))).toMatchObject({ valid: true, errorTypes: [] });
});

describe("with one reply changed", () => {
  test.each(LOG_EDITS)("%s is invalid", (_, from, to, expectedTypes) => {
    const result = checkEdited(from, to);
    expect(result.valid).toBe(false);
    expect(result.errorTypes).toStrictEqual(expect.arrayContaining(expectedTypes));
  });

  test("a message that no poll returns is lost once polls have passed its offset", () => {
    const lost = VALID_LOG.replace("[[0 1] [1 2]]", "[[0 1]]").replace(
      LAST_POLL,
      "[[0 1] [2 3] [3 4] [4 5]]",
    );
    expect(check(historyOf(lost))).toMatchObject({
      valid: false,
      errorTypes: ["int-poll-skip", "lost-write", "poll-skip", "unseen"],
    });
  });

  test("decreasing offsets for one sender are nonmonotonic", () => {
    const swapped = check(historyOf(SWAPPED_OFFSETS));
    expect(swapped).toMatchObject({ valid: false, errorTypes: ["nonmonotonic-send"] });
  });

  test("a message that is polled before it is sent closes a cycle", () => {
    const result = checkEdited("[[0 1] [1 2]]", "[[0 1] [1 2] [2 3] [3 4]]");
    expect(result.errorTypes).toStrictEqual(
      expect.arrayContaining(["G1c-realtime", "strong-PL-2-cycle-exists"]),
    );
  });

  test("a message that nobody sent makes Maelstrom's analysis throw", () => {
    const phantom = checkEdited(LAST_POLL, "[[0 1] [1 2] [2 3] [3 4] [4 5] [5 77]]");
    expect(phantom.valid).toBe("unknown");
    expect(phantom.verdict.analysis.failure).toMatchObject({
      kind: "phantom",
      cases: [{ key: "7", values: [77] }],
    });
  });

  test("an anomaly is invalid by the definition even if Maelstrom's analysis throws", () => {
    const run = runOfHistory(editedLog(LAST_POLL, "[[0 1] [2 3] [3 4] [4 5] [5 77]]"));
    expect(checkKafka(run, { maelstromCompat: false })).toMatchObject({
      valid: false,
      other: { valid: "unknown" },
    });
    expect(checkKafka(run, { maelstromCompat: true })).toMatchObject({
      valid: "unknown",
      other: { valid: false },
    });
  });

  test("a negative offset makes Maelstrom's analysis throw", () => {
    const negative = checkEdited(LAST_POLL, "[[-1 1] [1 2] [2 3] [3 4] [4 5]]");
    expect(negative).toMatchObject({
      valid: "unknown",
      verdict: { analysis: { failure: { kind: "negative-offset" } } },
    });
  });

  test("a key whose polls are all empty makes Maelstrom's analysis throw", () => {
    const empty = checkEdited(`{"7" ${LAST_POLL}}`, `{"7" ${LAST_POLL}, "8" []}`);
    expect(empty.valid).toBe("unknown");
    expect(empty.verdict.analysis.failure?.kind).toBe("only-empty-polls");
  });
});

describe("by the definition", () => {
  const judge = (lines: string) => {
    const { valid, other } = checkKafka(runOfHistory(historyOf(lines)));
    return { definition: valid, maelstrom: other?.valid };
  };

  test("a message that nobody sent is invalid", () => {
    const phantom = VALID_LOG.replace(LAST_POLL, "[[0 1] [1 2] [2 3] [3 4] [4 5] [5 77]]");
    expect(judge(phantom)).toEqual({ definition: false, maelstrom: "unknown" });
  });

  test("a send without a completion may take effect", () => {
    const open = VALID_LOG.replace('4 info   send [[:send "7" 3]]', "");
    expect(judge(open)).toEqual({ definition: true, maelstrom: "unknown" });
  });

  test("a key whose polls are all empty decides nothing", () => {
    const empty = VALID_LOG.replace(`{"7" ${LAST_POLL}}`, `{"7" ${LAST_POLL}, "8" []}`);
    expect(judge(empty)).toEqual({ definition: true, maelstrom: "unknown" });
  });

  test("a history in which no message was sent or polled is unknown", () => {
    const lines = "0 invoke poll [[:poll]]\n0 ok poll [[:poll {}]]";
    expect(judge(lines).definition).toBe("unknown");
  });

  test.each([
    ["nobody polls", "", "unknown"],
    ["the only poll times out", "1 invoke poll [[:poll]]\n1 info poll [[:poll]]", "unknown"],
    ["the only poll returns nothing", "1 invoke poll [[:poll]]\n1 ok poll [[:poll {}]]", false],
  ])("an acknowledged message is missed only if a poll succeeded: %s", (_, polls, expected) => {
    const send = '0 invoke send [[:send "7" 1]]\n0 ok send [[:send "7" [0 1]]]';
    expect(judge(`${send}\n${polls}`).definition).toBe(expected);
  });
});

test("offsets may be as large as timestamps, with gaps between them", () => {
  const at = (offset: number) => `${1_700_000_000_000 + offset * 1_000_000}`;
  const history = VALID_LOG.replaceAll(
    /\[(\d) (\d)\]/g,
    (_, offset, message) => `[${at(Number(offset))} ${message}]`,
  );
  expect(check(historyOf(history))).toMatchObject({ valid: true, errorTypes: [] });
});

test("each cause of an indeterminate send or poll is listed once", () => {
  const history = historyOf(VALID_LOG).map((operation) =>
    operation.type === "info" ? { ...operation, error: [new Keyword("crash"), "maybe"] } : operation,
  );
  // The `crash` operation has the same error, but is neither a send nor a poll.
  expect(printEdn(checkKafka(runOfHistory(history)).result["info-txn-causes"] ?? null)).toBe(
    '([:crash "maybe"])',
  );
});

test("assigning a key again keeps the poller's position", () => {
  const { result } = checkKafka(
    runOfHistory(
      historyOf(`
      2 invoke assign ["7"]
      2 ok     assign ["7"]
      0 invoke send [[:send "7" 1]]
      0 ok     send [[:send "7" [0 1]]]
      2 invoke poll [[:poll]]
      2 ok     poll [[:poll {"7" [[0 1]]}]]
      2 invoke assign ["7" "8"]
      2 ok     assign ["7" "8"]
      2 invoke poll [[:poll]]
      2 ok     poll [[:poll {}]]`),
    ),
  );
  expect(printEdn(result["worst-realtime-lag"] ?? null)).toContain(":lag 0.0}");
});

test("lag counts from when the log was known to hold more than the poller has seen", () => {
  const { result } = checkKafka(
    runOfHistory(
      historyOf(`
      1 invoke assign ["7"]
      1 ok     assign ["7"]
      0 invoke send [[:send "7" 1]]
      0 ok     send [[:send "7" [0 1]]]
      0 invoke send [[:send "7" 2]]
      0 ok     send [[:send "7" [1 2]]]
      1 invoke poll [[:poll]]
      1 ok     poll [[:poll {}]]
      1 invoke poll [[:poll]]
      1 ok     poll [[:poll {"7" [[0 1] [1 2]]}]]`),
    ),
  );
  // Offset 0 was acknowledged at 3 ms, the first poll began at 6 ms without it.
  expect(printEdn(result["worst-realtime-lag"] ?? null)).toBe(
    '{:time 0.006, :process 1, :key "7", :lag 0.003}',
  );
});

test("a history without dependencies is invalid, as in Maelstrom", () => {
  const result = check(
    historyOf(`
    0 invoke assign ["7"]
    0 ok     assign ["7"]
    0 invoke poll [[:poll]]
    0 ok     poll [[:poll {}]]`),
  );
  expect(result).toMatchObject({ valid: false, errorTypes: ["empty-transaction-graph"] });
});

test("unseen messages do not count if the history lacks the results of the final polls", () => {
  const result = check(historyOf(UNRECORDED_POLLS_LOG));
  expect(result).toMatchObject({ valid: true, errorTypes: [] });
  expect(result.verdict.analysis).toMatchObject({
    unseen: { messages: new Map([["7", [5]]]) },
    blindSpot: "unrecorded-polls",
  });
});

test("if only the unrecorded polls had keys, Maelstrom's analysis did not throw", () => {
  const lines = `
    0 invoke send [[:send "7" 1]]
    0 ok     send [[:send "7" [0 1]]]
    1 invoke assign [7]
    1 ok     assign [7]
    1 invoke poll [[:poll]]
    1 ok     poll [[:poll]]`;
  expect(check(historyOf(lines)).verdict).toMatchObject({ valid: true, other: { valid: "unknown" } });
});

test("in any other history, a poll without a result returned nothing", () => {
  const lines = UNRECORDED_POLLS_LOG.replaceAll("assign [7]", 'assign ["7"]');
  expect(check(historyOf(lines))).toMatchObject({ valid: false, errorTypes: ["unseen"] });
});

test.each([
  ["a value that is not a list", "0 ok send 5"],
  ["an unknown micro-operation", '0 ok send [[:append "7" 1]]'],
  ["an offset that is not an integer", '0 ok send [[:send "7" ["x" 1]]]'],
  ["an offset beyond 2^53", '0 ok send [[:send "7" [9007199254740993 1]]]'],
  ["a poll whose result is not a map", "0 ok poll [[:poll 5]]"],
  ["a poll whose messages are not pairs", '0 ok poll [[:poll {"7" [5]}]]'],
])("%s is an error that names the operation", (_, line) => {
  expect(() => checkKafka(runOfHistory(historyOf(line)))).toThrow(MalformedOperationError);
  expect(() => checkKafka(runOfHistory(historyOf(line)))).toThrow(
    /^operation 0 \(ok (send|poll)\): its value is .* and should be /,
  );
});
