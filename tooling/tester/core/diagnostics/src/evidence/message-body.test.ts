import { expect, test } from "vitest";
import { parsePackedNumbers } from "./message-body.ts";

test("a string of millions of packed numbers takes no stack", () => {
  expect(parsePackedNumbers("1,".repeat(3_000_000))).toHaveLength(3_000_000);
});
