import { execFileSync, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { describe, expect, onTestFinished, test } from "vitest";
import { COMPRESSION_CHUNK_BYTES, compressTrace } from "./compress-trace.ts";
import { disk, readGzippedTrace } from "./disk.ts";

test("a path below a file is neither a file nor a folder, and does not throw", () => {
  const file = `${import.meta.filename}/jepsen.log`;
  expect(disk.isFile(file)).toBe(false);
  expect(disk.list(file)).toBeNull();
});

test("a pipe is a file, and can be read twice", () => {
  const folder = mkdtempSync(join(tmpdir(), "glomers-pipe-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const pipe = join(folder, "pipe");
  execFileSync("mkfifo", [pipe]);
  spawn("/bin/sh", ["-c", 'printf text > "$0"', pipe], { stdio: "ignore" });
  const contents = [disk.read(pipe), disk.read(pipe)];
  expect(contents.map(String)).toStrictEqual(["text", "text"]);
  expect(disk.isFile(pipe)).toBe(true);
});

describe("readGzippedTrace", () => {
  const TEXT = "first line\nsecond line\n";

  function writeTemporaryFile(name: string, content: string | Uint8Array): string {
    const folder = mkdtempSync(join(tmpdir(), "glomers-trace-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, name), content);
    return join(folder, name);
  }

  test("returns a single member without compressing it again", () => {
    const stored = gzipSync(TEXT, { level: 0 });
    expect(readGzippedTrace(writeTemporaryFile("trace.jsonl.gz", stored), 100)).toStrictEqual(stored);
  });

  test("merges several members into one", () => {
    const members = Buffer.concat([gzipSync(TEXT), gzipSync(TEXT)]);
    const merged = readGzippedTrace(writeTemporaryFile("trace.jsonl.gz", members), 100);
    expect(merged).toStrictEqual(gzipSync(TEXT + TEXT));
  });

  test("returns a member that is longer than a chunk as it is, unless it exceeds the limit", () => {
    const length = COMPRESSION_CHUNK_BYTES + 1;
    const stored = gzipSync(Buffer.alloc(length), { level: 1 });
    const path = writeTemporaryFile("trace.jsonl.gz", stored);
    expect(stored.equals(readGzippedTrace(path, length))).toBe(true);
    expect(() => readGzippedTrace(path, length - 1)).toThrow(RangeError);
  });

  test("returns a stored trace as it is, although it was compressed in several pieces", () => {
    const text = Array.from({ length: 300_000 }, (_, index) => `line ${index}\n`).join("");
    const path = writeTemporaryFile("trace.jsonl", text);
    compressTrace(dirname(path));
    const stored = readFileSync(`${path}.gz`);
    expect(gunzipSync(stored).equals(Buffer.from(text))).toBe(true);
    expect(stored.equals(readGzippedTrace(`${path}.gz`, text.length))).toBe(true);
  });

  test("compresses a plain trace", () => {
    expect(String(gunzipSync(readGzippedTrace(writeTemporaryFile("trace.jsonl", TEXT), 100)))).toBe(TEXT);
  });

  test.each([
    ["trace.jsonl", TEXT],
    ["trace.jsonl.gz", gzipSync(TEXT)],
  ])("rejects a %s whose text exceeds the limit", (name, content) => {
    expect(() => readGzippedTrace(writeTemporaryFile(name, content), TEXT.length - 1)).toThrow(RangeError);
  });
});
