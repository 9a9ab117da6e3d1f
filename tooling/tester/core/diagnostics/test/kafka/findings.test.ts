/** The findings for Kafka histories without a trace. Most are a valid history with one reply changed. */

import {
  editedLog,
  historyOf,
  LAST_POLL,
  LOG_EDITS,
  MUTUAL_READS,
  PRECOMMITTED_READ,
  SHARED_LOG,
  SWAPPED_IN_TRANSACTION,
  SWAPPED_OFFSETS,
  UNRECORDED_POLLS_LOG,
  VALID_LOG,
} from "@gossip-glomers/checkers/testing";
import { type Operation, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkKafka } from "../checkers-with-findings.ts";

function check(history: readonly Operation[]) {
  return checkKafka(runOfHistory(history));
}

function checkEdited(from: string, to: string) {
  return check(editedLog(from, to));
}

test("the valid run has no findings", () => {
  expect(check(historyOf(VALID_LOG)).findings).toStrictEqual([]);
});

test("messages that no poll showed are all counted, even of keys of which another poll skipped one", () => {
  const verdict = check(
    historyOf(`
  0 invoke send [[:send "7" 1]]
  0 ok     send [[:send "7" [0 1]]]
  0 invoke send [[:send "7" 2]]
  0 ok     send [[:send "7" [1 2]]]
  0 invoke send [[:send "7" 3]]
  0 ok     send [[:send "7" [2 3]]]
  0 invoke send [[:send "7" 4]]
  0 ok     send [[:send "7" [3 4]]]
  0 invoke send [[:send "8" 1]]
  0 ok     send [[:send "8" [0 1]]]
  0 invoke send [[:send "8" 2]]
  0 ok     send [[:send "8" [1 2]]]
  2 invoke poll [[:poll]]
  2 ok     poll [[:poll {"7" [[1 2] [3 4]] "8" [[1 2]]}]]
  3 invoke poll [[:poll]]
  3 ok     poll [[:poll {"7" [[1 2] [2 3] [3 4]]}]]`),
  );
  expect(verdict.findings.map(({ story }) => `${story.headline} ${story.count}`)).toEqual([
    "A poll by process 2 skipped value 3 of key 7. 1",
    "Value 1 of key 7 was acknowledged, but no successful poll returned it. 2",
  ]);
});

describe("one reply changed", () => {
  test.each(LOG_EDITS)("%s", (_, from, to, kinds) => {
    const result = checkEdited(from, to);
    // One edit must produce one finding, even if Maelstrom reports several errors.
    expect(kinds).toContain(result.findings[0]?.kind);
    expect(result.findings).toHaveLength(1);
  });

  test.each([
    [
      "a poll",
      LAST_POLL,
      "[[0 1] [1 2] [3 4] [4 5]]",
      "A poll by process 13 skipped value 3 of key 7.",
      [9, 23],
    ],
    ["a session", "[[2 3] [3 4]]", "[[4 5]]", "A poll by process 2 skipped value 3 of key 7.", [9, 15]],
  ])("%s that skips a message names it, its send and the poll", (_, from, to, headline, operations) => {
    expect(checkEdited(from, to).findings).toMatchObject([{ story: { headline }, operations }]);
  });

  test("a skipped record and a record that no poll showed are separate findings", () => {
    const send = (key: string, value: number, offset: number) => `
        0 invoke send [[:send "${key}" ${value}]]
        0 ok     send [[:send "${key}" [${offset} ${value}]]]`;
    const poll = (process: number, ...logs: readonly string[]) => `
        ${process} invoke poll [[:poll]]
        ${process} ok     poll [[:poll {"7" [${logs[0]}] "8" [${logs[1]}]}]]`;
    const sent = [1, 2, 3]
      .map((value, offset) => send("7", value, offset) + send("8", value, offset))
      .join("");
    const polled = poll(1, "[0 1] [2 3]", "[0 1] [2 3]") + poll(2, "[0 1] [1 2] [2 3]", "[0 1] [2 3]");
    const { findings } = check(historyOf(sent + polled));
    expect(findings.map(({ story }) => story.headline).sort()).toEqual([
      "A poll by process 1 skipped value 2 of key 7.",
      "Value 2 of key 8 was acknowledged, but no successful poll returned it.",
    ]);
  });

  test("offsets that go back for one sender are nonmonotonic", () => {
    const swapped = check(historyOf(SWAPPED_OFFSETS));
    expect(swapped.findings[0]?.operations).toStrictEqual([1, 3]);
  });

  test("a message that nobody sent is reported as a failure of Maelstrom", () => {
    const phantom = checkEdited(LAST_POLL, "[[0 1] [1 2] [2 3] [3 4] [4 5] [5 77]]");
    expect(phantom.findings[0]).toMatchObject({
      kind: "phantom",
      severity: "error",
      operations: [23],
    });
    expect(phantom.findings[0]?.story.headline).toBe(
      "A poll returned value 77 of key 7, which no client sent.",
    );
  });

  test("a number that a poll returned as a string is shown in quotation marks", () => {
    const { findings } = checkEdited(LAST_POLL, '[[0 1] [1 2] [2 3] [3 4] [4 "5"]]');
    expect(findings[0]?.story.headline).toBe('A poll returned value "5" of key 7, which no client sent.');
  });

  test("an offset below 0 is reported as a failure of Maelstrom", () => {
    const negative = checkEdited(LAST_POLL, "[[-1 1] [1 2] [2 3] [3 4] [4 5]]");
    expect(negative).toMatchObject({
      findings: [{ kind: "negative-offset", severity: "warning" }, {}],
    });
  });

  test("a key that polls only ever had an empty list for is reported as a failure of Maelstrom", () => {
    const empty = checkEdited(`{"7" ${LAST_POLL}}`, `{"7" ${LAST_POLL}, "8" []}`);
    expect(empty.findings[0]).toMatchObject({ kind: "only-empty-polls", severity: "warning" });
  });
});

/** Returns the severity, the kind and the sentences of each finding, followed by its steps. */
function tell(lines: string): readonly string[] {
  return check(historyOf(lines)).findings.flatMap(({ severity, kind, summary, story }) => [
    `${severity} ${kind}: ${summary}`,
    ...story.steps.map(({ sentence }) => `  ${sentence}`),
  ]);
}

describe("a history that cannot show a missing message accuses nobody", () => {
  const send = '0 invoke send [[:send "7" 1]]\n0 ok send [[:send "7" [0 1]]]';

  test("if it lacks the results of the final polls", () => {
    expect(tell(UNRECORDED_POLLS_LOG)).toMatchInlineSnapshot(`
      [
        "warning unseen: The history lacks the results of the final polls, so 1 message could not be checked. Maelstrom 0.2.3 writes them to history.txt. Check a folder that has both files.",
      ]
    `);
  });

  test("if nobody polled", () => {
    expect(tell(send)).toMatchInlineSnapshot(`
      [
        "warning nothing-polled: No poll succeeded, so the history does not show what the logs hold.",
      ]
    `);
  });

  test("but one whose poll is empty does, and does not say that nothing was checked", () => {
    expect(tell(`${send}\n1 invoke poll [[:poll]]\n1 ok poll [[:poll {}]]`)).toMatchInlineSnapshot(`
      [
        "error nothing-polled: Value 1 of key 7 was acknowledged, but no successful poll returned it.",
        "  process 0 appends value 1 to key 7",
        "  process 0's send gets offset 0",
      ]
    `);
  });
});

test("a skip that counts as a rebalance is stated as an assumption", () => {
  expect(tell(SHARED_LOG)).toMatchInlineSnapshot(`
    [
      "warning assumed: A consumer skipped ahead or rewound between two polls once. Consumers subscribe, so this counts as a rebalance, as in Jepsen.",
    ]
  `);
});

describe("a send with an unknown outcome is not called acknowledged", () => {
  test("if another message of its transaction was polled", () => {
    const lines = `
      0 invoke txn [["send" "a" 5] ["send" "b" 6]]
      0 info   txn [["send" "a" 5] ["send" "b" [0 6]]]
      1 invoke send [["send" "b" 7]]
      1 ok     send [["send" "b" [1 7]]]
      2 invoke poll [["poll"]]
      2 ok     poll [["poll" {"a" [[0 5]]}]]
      3 invoke poll [["poll"]]
      3 ok     poll [["poll" {"b" [[1 7]]}]]`;
    expect(tell(lines)).toMatchInlineSnapshot(`
      [
        "error lost-write: No successful poll returned value 6 of key b, although its transaction took effect. That transaction also sent value 5 of key a, which was polled.",
        "  process 0 appends value 5 to key a and appends value 6 to key b",
        "  process 0's transaction gets offset 0 for value 6, but has an unknown outcome",
        "  process 2's poll returns value 5 at offset 0 of key a",
        "  process 3's poll returns offset 1 of key b",
      ]
    `);
  });

  test("if a failed poll showed it, and another skipped it", () => {
    const lines = `
      0 invoke send [[:send :a 5] [:send :a 7]]
      1 invoke send [[:send :a 6]]
      0 ok     send [[:send :a [0 5]] [:send :a [2 7]]]
      1 info   send [[:send :a 6]]
      2 invoke poll [[:poll]]
      2 fail   poll [[:poll {:a [[0 5] [1 6]]}]]
      3 invoke poll [[:poll]]
      3 ok     poll [[:poll {:a [[0 5] [2 7]]}]]`;
    expect(tell(lines)).toMatchInlineSnapshot(`
      [
        "error int-poll-skip: A poll by process 3 skipped value 6 of key :a.",
        "  process 1 appends value 6 to key :a",
        "  process 1's send has an unknown outcome",
        "  process 2's poll returns value 6 at offset 1 of key :a, but fails",
        "  process 3's poll returns offsets 0 and 2 of key :a",
      ]
    `);
  });
});

describe("the steps of a transaction show", () => {
  test("the poll of its own message", () => {
    expect(tell(PRECOMMITTED_READ)).toMatchInlineSnapshot(`
      [
        "error precommitted-read: Value 5 of key :a was polled by the transaction that sent it. No consumer may see a message before its transaction has committed.",
        "  process 0 appends value 5 to key :a and polls",
        "  process 0's transaction gets offset 0 for value 5 and polls value 5 at offset 0 of key :a",
      ]
    `);
  });

  test("both offsets that are out of order", () => {
    expect(tell(SWAPPED_IN_TRANSACTION)).toMatchInlineSnapshot(`
      [
        "error int-nonmonotonic-send: A client's later message to key :a did not get a higher offset.",
        "  process 0 appends value 5 to key :a and appends value 6 to key :a",
        "  process 0's transaction gets offset 1 for value 5 and offset 0 for value 6",
      ]
    `);
  });

  test("the message that it polled from another in a cycle", () => {
    expect(tell(MUTUAL_READS)).toMatchInlineSnapshot(`
      [
        "error G1c: Transactions polled each other's messages. Each of these operations should have come before the next, and the last before the first.",
        "  process 0 appends value 1 to key a and polls",
        "  process 1 appends value 1 to key b and polls",
        "  process 0's transaction polls value 1 at offset 0 of key b",
        "  process 1's transaction polls value 1 at offset 0 of key a",
      ]
    `);
  });

  test("its missing message, even among many and without an offset", () => {
    const sends = [1, 2, 3, 4, 5, 6].map((value) => `[:send :a ${value}]`).join(" ");
    const lines = `
      0 invoke send [${sends}]
      0 ok     send [${sends}]
      1 invoke poll [[:poll]]
      1 ok     poll [[:poll {:a [[0 1] [1 2] [2 3] [3 4] [4 5]]}]]`;
    expect(tell(lines)).toMatchInlineSnapshot(`
      [
        "error unseen: Value 6 of key :a was acknowledged, but no successful poll returned it.",
        "  process 0 appends value 1 to key :a, appends value 2 to key :a, appends value 3 to key :a, appends value 6 to key :a and 2 more",
        "  process 0's transaction succeeds",
      ]
    `);
  });
});
