import { expect, test } from "vitest";
import { compareNodeNames, listNodes } from "./english.ts";
import { abbreviateError, firstWords } from "./excerpts.ts";

test("nodes are sorted by their numbers", () => {
  expect(["n10", "lin-kv", "n9", "n0", "n10"].toSorted(compareNodeNames)).toStrictEqual([
    "lin-kv",
    "n0",
    "n9",
    "n10",
    "n10",
  ]);
  expect(listNodes(["n10", "n2", "n2"])).toBe("n2 and n10");
});

test("a long text is cut between words, and a long error loses its prefix", () => {
  expect(firstWords("internationalisation considerations", 2)).toBe("internationalisation…");
  expect(abbreviateError("the handler's answer is no valid read_ok: /value must be present", 7)).toBe(
    "… /value must be present",
  );
  expect(abbreviateError("lin-kv is slow", 7)).toBe("lin-kv is slow");
});
