import { expect, test } from "vitest";
import { flagValue } from "./argv.ts";

test.each([
  ["--bin a -w echo --bin=b", ["--bin"], "b"],
  ["-w echo --workload g-set", ["-w", "--workload"], "g-set"],
  ["--workload kafka -wg-set", ["-w", "--workload"], "g-set"],
  ["--rate 5", ["--bin"], null],
  ["--bin", ["--bin"], null],
])("flagValue returns the last value, in any spelling: %s", (line, names, value) => {
  expect(flagValue(line.split(" "), names)).toBe(value);
});
