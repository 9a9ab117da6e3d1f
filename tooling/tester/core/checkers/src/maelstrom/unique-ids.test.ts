import { isDeepStrictEqual } from "node:util";
import { type Datum, runOfHistory } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { sequentialHistory } from "../../test/script.ts";
import { checkUniqueIds } from "./unique-ids.ts";

const DEFINITION = { maelstromCompat: false };
const MAELSTROM = { maelstromCompat: true };

/** Builds a run in which these ids were generated in turn. */
function runWithIds(ids: readonly Datum[]) {
  return runOfHistory(sequentialHistory(ids.map((id) => ["generate", null, "ok", id])));
}

describe("checkUniqueIds", () => {
  test("accepts distinct ids and reports their range", () => {
    expect(checkUniqueIds(runWithIds(["n0-2", "n0-10", "n1-1"]), DEFINITION)).toMatchObject({
      valid: true,
      result: {
        "attempted-count": 3,
        "acknowledged-count": 3,
        "duplicated-count": 0,
        duplicated: new Map(),
        range: ["n0-10", "n1-1"],
      },
      analysis: { duplicates: [], incomparable: null },
    });
  });

  test("lists the 48 most frequent duplicates in their natural order", () => {
    const ids = Array.from({ length: 60 }, (_, id) =>
      Array.from({ length: id < 2 ? 3 : 2 }, () => 100 - id),
    ).flat();
    const { result } = checkUniqueIds(runWithIds(ids), DEFINITION);
    expect(result["duplicated-count"]).toBe(60);
    const listed = result.duplicated instanceof Map ? [...result.duplicated] : [];
    expect(listed).toHaveLength(48);
    expect(listed.slice(-2)).toMatchObject([
      [99, 3],
      [100, 3],
    ]);
    expect(listed.map(([id]) => id)).toStrictEqual(listed.map(([id]) => id).toSorted((a, b) => a - b));
  });

  test("leaves null out of the range but not out of the count", () => {
    const { valid, result } = checkUniqueIds(runWithIds([null, "b", "a", null]), DEFINITION);
    expect(valid).toBe(false);
    expect(result.duplicated).toStrictEqual(new Map([[null, 2]]));
    expect(result.range).toStrictEqual(["a", "b"]);
  });

  test("does not count ids of operations that did not succeed", () => {
    const history = sequentialHistory([
      ["generate", null, "ok", 1],
      ["generate", null, "info", null],
      ["generate", null, "fail", null],
    ]);
    expect(checkUniqueIds(runOfHistory(history), DEFINITION)).toMatchObject({
      valid: true,
      result: { "attempted-count": 3, "acknowledged-count": 1 },
    });
  });

  describe("with ids that have no order", () => {
    const mixed = runWithIds([1, "a", 2]);

    test("is valid without a range", () => {
      const { valid, result, analysis } = checkUniqueIds(mixed, DEFINITION);
      expect(valid).toBe(true);
      expect(result.range).toBeNull();
      expect(analysis.incomparable?.map(({ index }) => index)).toStrictEqual([1, 3]);
    });

    test("is unknown under Maelstrom's verdict", () => {
      expect(checkUniqueIds(mixed, MAELSTROM).valid).toBe("unknown");
    });

    test("still finds duplicates", () => {
      expect(checkUniqueIds(runWithIds([1, "a", 1]), DEFINITION).valid).toBe(false);
      expect(checkUniqueIds(runWithIds([{ n: 1 }, { n: 2 }, { n: 1 }]), DEFINITION).valid).toBe(false);
    });
  });

  test("is invalid exactly if two ids are equal", async () => {
    const id = fc.oneof(
      fc.integer({ min: 0, max: 5 }),
      fc.constantFrom("0", "1", null),
      fc.tuple(fc.nat(2), fc.nat(2)),
    );
    await fc.assert(
      fc.property(fc.array(id), (ids) => {
        const collide = ids.some((a, at) => ids.slice(at + 1).some((b) => isDeepStrictEqual(a, b)));
        expect(checkUniqueIds(runWithIds(ids), DEFINITION).valid).toBe(!collide);
      }),
    );
  });

  test("rejects a valid history once one of its replies repeats another", async () => {
    await fc.assert(
      fc.property(fc.uniqueArray(fc.string(), { minLength: 2 }), fc.nat(), fc.nat(), (ids, from, to) => {
        const source = from % ids.length;
        const target = to % ids.length;
        fc.pre(source !== target);
        expect(checkUniqueIds(runWithIds(ids), DEFINITION).valid).toBe(true);
        expect(checkUniqueIds(runWithIds(ids.with(target, ids[source] ?? "")), DEFINITION).valid).toBe(false);
      }),
    );
  });
});
