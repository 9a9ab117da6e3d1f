import { expect, it } from "vitest";
import { LogFiles } from "./log-files.ts";

function createFiles(maxBytes?: number) {
  const texts = new Map<string, string>();
  const files = new LogFiles((node, text) => texts.set(node, (texts.get(node) ?? "") + text), maxBytes);
  return { texts, files };
}

it("a trimmed log is written from its first line and across restarts, and no other log is", () => {
  const { texts, files } = createFiles();
  files.add("n0", "first", false);
  files.add("n1", "quiet", false);
  files.flush(["n0"]);
  files.add("n0", "second", true);
  files.flush(["n0"]);
  files.add("n0", "third", false);
  files.flush();
  expect([...texts]).toEqual([["n0", "first\nsecond\nthird\n"]]);
});

it("beyond the limit, a file says what is missing, and has the last lines", () => {
  const { texts, files } = createFiles(100 * 1024);
  for (let index = 0; index < 1188; index += 1) files.add("n0", String(index).padEnd(1023), true);
  files.flush();
  const lines = (texts.get("n0") ?? "").split("\n").map((line) => line.trim());
  expect(lines.slice(99, 102)).toEqual(["99", expect.stringContaining("1024 lines"), "1124"]);
});
