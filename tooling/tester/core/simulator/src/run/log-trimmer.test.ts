import { expect, it } from "vitest";
import { LogTrimmer } from "./log-trimmer.ts";

it("keeps the first failed assertion in the middle of a flood", () => {
  const messages: string[] = [];
  const trimmer = new LogTrimmer((_node, _line, thrown) => thrown && messages.push(thrown.message), 1024);
  for (let index = 0; index < 100; index += 1) trimmer.add("n0", "".padEnd(1024));
  for (const message of ["TypeError: a", "AssertionError: b", "AssertionError: c"])
    trimmer.add("n0", message, { origin: "timer", message, frames: [], lineCount: 1 });
  expect(messages).toEqual(["AssertionError: b"]);
});

it("a flood keeps its beginning and its end, says what is missing, and costs a quiet node nothing", () => {
  const written: string[] = [];
  const trimmer = new LogTrimmer((node, line) => written.push(`${node} ${line.trim()}`), 100 * 1024);
  for (let index = 0; index < 1188; index += 1) trimmer.add("n0", String(index).padEnd(1024));
  trimmer.add("n1", "hello");
  trimmer.flush();
  expect(written.slice(99, 103)).toEqual([
    "n0 99",
    "n1 hello",
    "n0 glomers: 1024 lines (1.0 MB) are left out here. The last lines follow.",
    "n0 1124",
  ]);
  expect([written[0], written.at(-1)]).toEqual(["n0 0", "n0 1187"]);
});
