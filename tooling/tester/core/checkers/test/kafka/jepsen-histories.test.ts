/** Tests the features that only Jepsen's histories have: any keys, JSON, subscribers and transactions. */
import { itemsOf, type Operation, printEdn, readEdn, runOfHistory, toName } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkKafka } from "../../src/maelstrom/kafka.ts";
import { historyOf } from "../script-lines.ts";
import { MUTUAL_READS, PRECOMMITTED_READ, SHARED_LOG, SWAPPED_IN_TRANSACTION } from "./examples.ts";

function judge(history: readonly Operation[]) {
  const { valid, result } = checkKafka(runOfHistory(history));
  const listTypes = (field: string) => (itemsOf(result[field]) ?? []).map(toName);
  return { valid, found: listTypes("error-types"), bad: listTypes("bad-error-types") };
}

const judgeLines = (lines: string) => judge(historyOf(lines));

describe.each([
  ["a keyword", ":a", ":a"],
  ["an integer", "7", "7"],
  ["a vector", '["topic" 0]', '["topic" 0]'],
  ["an integer that JSON polls as a string", "7", '"7"'],
])("a key that is %s", (_, sent, polled) => {
  const lines = (secondPoll: string) => `
    0 invoke send [["send" ${sent} 1] ["send" ${sent} 2]]
    0 ok     send [["send" ${sent} [0 1]] ["send" ${sent} [1 2]]]
    1 invoke poll [["poll"]]
    1 ok     poll [["poll" {${polled} [[0 1]]}]]
    1 invoke assign #{${sent}}
    1 ok     assign #{${sent}}
    1 invoke poll [["poll"]]
    1 ok     poll [["poll" {${polled} ${secondPoll}}]]`;

  test("is the same in sends and polls", () => {
    expect(judgeLines(lines("[[1 2]]"))).toEqual({ valid: true, found: [], bad: [] });
  });

  test("is the same in polls and assigns", () => {
    expect(judgeLines(lines("[[0 1] [1 2]]")).bad).toEqual(["nonmonotonic-poll"]);
  });
});

test("sends that spell one key in two ways are refused", () => {
  expect(() => judgeLines('0 ok send [[:send 7 [0 1]]]\n0 ok send [[:send "7" [1 2]]]')).toThrow(
    /^operation 1 .* the key "7" is written as in the earlier sends/,
  );
});

describe("if consumers subscribe", () => {
  test("a consumer may skip between polls", () => {
    expect(judgeLines(SHARED_LOG)).toEqual({ valid: true, found: ["poll-skip"], bad: [] });
  });

  test("a consumer may go back between polls", () => {
    const again = `${SHARED_LOG}\n2 invoke poll [[:poll]]\n2 ok poll [[:poll {7 [[0 1]]}]]`;
    expect(judgeLines(again)).toEqual({ valid: true, found: ["nonmonotonic-poll", "poll-skip"], bad: [] });
  });

  test("some consumer must still get each message", () => {
    expect(judgeLines(SHARED_LOG.replace("{7 [[1 2]]}", "{}")).bad).toEqual(["lost-write", "unseen"]);
  });

  test.each([
    ["nil", ["int-poll-skip"]],
    ["[{:keys [8]}]", ["int-poll-skip"]],
    ["[{:keys [8]} {:type :revoked, :keys [7]}]", []],
    ['[{"keys" [7]}]', []],
  ])("only a rebalance of its key excuses a skip within an operation: %s", (log, expected) => {
    const history = historyOf(SHARED_LOG.replace("{7 [[0 1]]}]", "{7 [[0 1]]}] [:poll {7 [[2 3]]}]"));
    expect(judge(history.map((op) => ({ ...op, rebalanceLog: readEdn(log) }))).bad).toEqual(expected);
  });
});

test("a consumer that assigns its keys may not skip", () => {
  expect(judgeLines(SHARED_LOG.replaceAll("subscribe", "assign")).bad).toEqual(["poll-skip"]);
});

describe("a transaction", () => {
  test("may have another's message between its own", () => {
    const interleaved = `
      0 invoke send [[:send :a 1] [:send :a 3]]
      1 invoke send [[:send :a 2]]
      0 ok     send [[:send :a [0 1]] [:send :a [2 3]]]
      1 ok     send [[:send :a [1 2]]]
      2 invoke poll [[:poll]]
      2 ok     poll [[:poll {:a [[0 1] [1 2] [2 3]]}]]`;
    expect(judgeLines(interleaved)).toEqual({ valid: true, found: ["int-send-skip"], bad: [] });
  });

  test("must get increasing offsets", () => {
    expect(judgeLines(SWAPPED_IN_TRANSACTION)).toMatchObject({
      valid: false,
      bad: ["int-nonmonotonic-send"],
    });
  });

  test("must not poll its own message", () => {
    expect(judgeLines(PRECOMMITTED_READ)).toMatchObject({ valid: false, bad: ["precommitted-read"] });
  });

  test("and another must not poll each other's messages", () => {
    expect(judgeLines(MUTUAL_READS).bad).toEqual(["G1c", "PL-2-cycle-exists"]);
    const { result } = checkKafka(runOfHistory(historyOf(MUTUAL_READS)));
    expect(printEdn(result.G1c ?? null)).toContain(":a-mop-index 0, :b-mop-index 1");
  });
});
