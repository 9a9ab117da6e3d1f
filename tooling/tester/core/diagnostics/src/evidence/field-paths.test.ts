import type { SendEvent } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { type FieldPath, FieldPaths } from "./field-paths.ts";

function message(body: SendEvent["body"]): SendEvent {
  return { kind: "send", at: 0, id: 0, src: "n1", dest: "n2", body };
}

/** Groups the numbers of some bodies by path, in the order in which the paths first occur. */
function groupNumbers(...bodies: readonly SendEvent["body"][]): readonly (readonly number[])[] {
  const paths = new FieldPaths();
  const found = new Map<FieldPath, number[]>();
  for (const body of bodies)
    paths.visitNumbers(message(body), (number, path) => {
      found.set(path, [...(found.get(path) ?? []), number]);
    });
  return [...found.values()];
}

describe("field paths", () => {
  test.each<readonly [string, readonly SendEvent["body"][], readonly (readonly number[])[]]>([
    ["the items of a list share a path", [{ m: [1, 5] }, { m: [2] }], [[1, 5, 2]]],
    [
      "each message type has its own paths",
      [
        { type: "a", n: 1 },
        { type: "b", n: 2 },
        { type: "a", n: 3 },
      ],
      [[1, 3], [2]],
    ],
    ["envelope fields are skipped", [{ type: "a", msg_id: 1, in_reply_to: 2, n: 3 }], [[3]]],
    [
      "each index of a nested tuple has its own path",
      [{ runs: [["n2:1", 8, [5, 6]]] }, { runs: [["n1:1", 9, [7]]] }],
      [
        [8, 9],
        [5, 6, 7],
      ],
    ],
    [
      "a list of strings and numbers is a tuple",
      [{ entry: ["n1", 8, 17] }, { entry: ["n2", 9, 23] }],
      [
        [8, 9],
        [17, 23],
      ],
    ],
    [
      "each column of equally long rows has its own path",
      [
        {
          log: [
            [0, 17],
            [1, 23],
          ],
        },
      ],
      [
        [0, 1],
        [17, 23],
      ],
    ],
    ["lists of different lengths are not rows", [{ log: [[0, 17], [1]] }], [[0, 17, 1]]],
    [
      "fields with a digit in their name share a path",
      [{ gossip: { n1: [5], n2: [7] } }, { gossip: { n3: [8] } }],
      [[5, 7, 8]],
    ],
    [
      "field names that are integers are numbers, apart from their values",
      [{ seen: { 5: 1, 7: 2 } }],
      [
        [5, 7],
        [1, 2],
      ],
    ],
    ["strings that are integers are numbers", [{ m: ["5", "-3", "0"] }], [[5, -3, 0]]],
    ["other strings with digits are skipped", [{ m: ["5a", "07", "1.5", "", "9007199254740993"] }], []],
    ["a body that is not an object is skipped", [[1], 2, null], []],
  ])("%s", (_, bodies, expected) => {
    expect(groupNumbers(...bodies)).toStrictEqual(expected);
  });

  test("an integer beyond 2^53 is visited as NaN", () => {
    expect(groupNumbers({ n: 9007199254740993n })).toStrictEqual([[Number.NaN]]);
  });
});

describe("in a workload with keys, the key of a number", () => {
  /** Groups by path, and prints `7 of key 1` for a 7 that may belong to key 1. */
  function groupKeyedNumbers(
    bodies: readonly SendEvent["body"][],
    request?: SendEvent["body"],
  ): readonly (readonly string[])[] {
    const paths = new FieldPaths({
      isKeyed: true,
      findRequest: () => (request === undefined ? undefined : message(request)),
    });
    const found = new Map<FieldPath, string[]>();
    for (const body of bodies)
      paths.visitNumbers(message(body), (number, path, key) => {
        found.set(path, [...(found.get(path) ?? []), `${number} of key ${key}`]);
      });
    return [...found.values()];
  }

  test("may be a sibling field", () => {
    expect(
      groupKeyedNumbers([
        { key: "9", msg: 7 },
        { key: "8", msg: 5 },
      ]),
    ).toStrictEqual([
      // Nothing says which sibling is the key, so each field is also read with the other as its key.
      ["9 of key 7", "8 of key 5"],
      ["7 of key 9", "5 of key 8"],
    ]);
  });

  test("may be part of a field name above it", () => {
    expect(groupKeyedNumbers([{ logs: { "log-9": [7, 5], "log-8": [3] } }])).toStrictEqual([
      ["7 of key 9", "5 of key 9", "3 of key 8"],
    ]);
  });

  test("may be in the request that the message answers", () => {
    expect(groupKeyedNumbers([{ type: "fetch_ok", log: [7] }], { type: "fetch", key: "9" })).toStrictEqual([
      ["7 of key 9"],
    ]);
  });
});
