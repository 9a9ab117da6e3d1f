import type { SendEvent } from "@gossip-glomers/history";
import { describe, expect, test } from "vitest";
import { type FieldPath, FieldPaths } from "./field-paths.ts";

function message(body: SendEvent["body"]): SendEvent {
  return { kind: "send", at: 0, id: 0, src: "n1", dest: "n2", body };
}

/** The numbers of bodies by where they are: one list for each place, in the order in which places came up. */
function numbersOf(...bodies: readonly SendEvent["body"][]): readonly (readonly number[])[] {
  const places = new FieldPaths();
  const found = new Map<FieldPath, number[]>();
  for (const body of bodies)
    places.visitNumbers(message(body), (number, place) => {
      found.set(place, [...(found.get(place) ?? []), number]);
    });
  return [...found.values()];
}

describe("what is at one place", () => {
  test.each<readonly [string, readonly SendEvent["body"][], readonly (readonly number[])[]]>([
    ["the items of a list", [{ m: [1, 5] }, { m: [2] }], [[1, 5, 2]]],
    [
      "a field of each type",
      [
        { type: "a", n: 1 },
        { type: "b", n: 2 },
        { type: "a", n: 3 },
      ],
      [[1, 3], [2]],
    ],
    ["no number of the envelope", [{ type: "a", msg_id: 1, in_reply_to: 2, n: 3 }], [[3]]],
    [
      "a position of a tuple",
      [{ runs: [["n2:1", 8, [5, 6]]] }, { runs: [["n1:1", 9, [7]]] }],
      [
        [8, 9],
        [5, 6, 7],
      ],
    ],
    [
      "a position of a tuple of texts and numbers",
      [{ entry: ["n1", 8, 17] }, { entry: ["n2", 9, 23] }],
      [
        [8, 9],
        [17, 23],
      ],
    ],
    [
      "a position of rows of numbers",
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
    ["the items of lists of several lengths", [{ log: [[0, 17], [1]] }], [[0, 17, 1]]],
    ["fields with a digit", [{ gossip: { n1: [5], n2: [7] } }, { gossip: { n3: [8] } }], [[5, 7, 8]]],
    [
      "names that are numbers, and what is under them",
      [{ seen: { 5: 1, 7: 2 } }],
      [
        [5, 7],
        [1, 2],
      ],
    ],
    ["texts that are numbers", [{ m: ["5", "-3", "0"] }], [[5, -3, 0]]],
    ["no texts that only begin with digits", [{ m: ["5a", "07", "1.5", "", "9007199254740993"] }], []],
    ["nothing in what is no object", [[1], 2, null], []],
  ])("%s", (_, bodies, expected) => {
    expect(numbersOf(...bodies)).toStrictEqual(expected);
  });

  test("integers that no double holds, which are no number of ours", () => {
    expect(numbersOf({ n: 9007199254740993n })).toStrictEqual([[Number.NaN]]);
  });
});

describe("the key of a number", () => {
  /** `1:7` for a 7 that may be of key 1, by place. */
  function keyed(
    bodies: readonly SendEvent["body"][],
    request?: SendEvent["body"],
  ): readonly (readonly string[])[] {
    const places = new FieldPaths(true, () => (request === undefined ? undefined : message(request)));
    const found = new Map<FieldPath, string[]>();
    for (const body of bodies)
      places.visitNumbers(message(body), (number, place, key) => {
        found.set(place, [...(found.get(place) ?? []), `${key}:${number}`]);
      });
    return [...found.values()];
  }

  test("stands beside it", () => {
    expect(
      keyed([
        { key: "9", msg: 7 },
        { key: "8", msg: 5 },
      ]),
    ).toStrictEqual([
      ["7:9", "5:8"],
      ["9:7", "8:5"],
    ]);
  });

  test("stands above it, perhaps with more of a name", () => {
    expect(keyed([{ logs: { "log-9": [7, 5], "log-8": [3] } }])).toStrictEqual([["9:7", "9:5", "8:3"]]);
  });

  test("stands in the request that is answered", () => {
    expect(keyed([{ type: "fetch_ok", log: [7] }], { type: "fetch", key: "9" })).toStrictEqual([["9:7"]]);
  });
});
