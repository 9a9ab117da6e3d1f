import { expect, test } from "vitest";
import { showEmptyFolders } from "./machine-view.ts";
import { MemoryDisk } from "./memory-disk.ts";
import { type OpenFlags, ProcessFiles } from "./process-files.ts";

const OVERWRITE: OpenFlags = { write: true, create: true, truncate: true };

const encode = (text: string): Uint8Array => new TextEncoder().encode(text);
const createFiles = (capacityBytes?: number) => new ProcessFiles(new MemoryDisk(() => 0, capacityBytes));

function writeText(files: ProcessFiles, path: string, text: string, flags = OVERWRITE): void {
  const descriptor = files.open(path, flags);
  files.write(descriptor, encode(text), null);
  files.close(descriptor);
}

function readText(files: ProcessFiles, path: string): string {
  const descriptor = files.open(path, { read: true });
  const buffer = new Uint8Array(100);
  const length = files.read(descriptor, buffer, null);
  files.close(descriptor);
  return new TextDecoder().decode(buffer.subarray(0, length));
}

test("a folder of the machine is there when it is named, and stays away once it is removed", () => {
  const files = new ProcessFiles(
    new MemoryDisk(
      () => 0,
      undefined,
      showEmptyFolders((path) => /^\/(data|var)(\/logs)?$/.test(path)),
    ),
  );
  writeText(files, "/var/logs/a", "entry");
  expect(readText(files, "/var/logs/a")).toBe("entry");
  expect(() => writeText(files, "/var/other/a", "")).toThrow("ENOENT");
  expect(() => files.stat("/data/logs")).toThrow("ENOENT");

  files.unlink("/var/logs/a");
  files.rmdir("/var/logs");
  expect(() => files.stat("/var/logs")).toThrow("ENOENT");
});

test("a write survives its process, even if the file was never closed", () => {
  const disk = new MemoryDisk(() => 0);
  const killed = new ProcessFiles(disk);
  const descriptor = killed.open("log", OVERWRITE);
  killed.write(descriptor, encode("entry"), null);
  killed.closeAll();

  const restarted = new ProcessFiles(disk);
  expect(readText(restarted, "/data/log")).toBe("entry");
  expect(() => restarted.close(descriptor)).toThrow("EBADF");
});

test("appends go to the end, and a positioned write leaves the offset alone", () => {
  const files = createFiles();
  const descriptor = files.open("log", OVERWRITE);
  files.write(descriptor, encode("abc"), null);
  files.write(descriptor, encode("X"), 0);
  files.write(descriptor, encode("d"), null);
  writeText(files, "log", "e", { write: true, append: true });
  expect(readText(files, "log")).toBe("Xbcde");
});

test("an append moves the offset to the end of the file", () => {
  const files = createFiles();
  writeText(files, "log", "hello");
  const descriptor = files.open("log", { write: true, append: true });
  files.lseek(descriptor, 1, "start");
  files.write(descriptor, encode("!"), null);
  expect(files.lseek(descriptor, 0, "current")).toBe(6);
});

test("a path may pass through directories that exist, and end in a slash if it names one", () => {
  const files = createFiles();
  files.mkdir("dir/");
  writeText(files, "dir/./../file", "content");
  expect(files.readdir("dir/../")).toEqual(["dir", "file"]);
});

test("the names of a linked file share its content, which takes space until the last is removed", () => {
  const files = createFiles(20_000);
  const text = "x".repeat(10_000);
  writeText(files, "first", text);
  files.link("first", "second");
  files.truncate("first", 9_999);
  expect(files.stat("second")).toMatchObject({ size: 9_999, linkCount: 2 });
  files.unlink("first");
  expect(() => writeText(files, "other", text)).toThrow("ENOSPC");
  files.unlink("second");
  writeText(files, "other", text);
});

test("a copy of the disk counts a linked file's names, and its space once", () => {
  const disk = new MemoryDisk(() => 0, 20_000);
  const original = new ProcessFiles(disk);
  writeText(original, "first", "x".repeat(10_000));
  original.link("first", "second");
  const files = new ProcessFiles(disk.clone());
  writeText(files, "other", "x".repeat(1_000));
  expect(files.stat("first").linkCount).toBe(2);
});

test("a file that is truncated and extended again has zeros, not its old content", () => {
  const files = createFiles();
  writeText(files, "log", "abcd");
  files.truncate("log", 3);
  files.truncate("log", 4);
  expect(readText(files, "log")).toBe("abc\0");
});

test("rename replaces its target, which stays readable through an open descriptor", () => {
  const files = createFiles();
  writeText(files, "state", "old");
  const descriptor = files.open("state", { read: true });
  writeText(files, "state.tmp", "newer");
  files.rename("state.tmp", "state");
  expect(files.readdir(".")).toEqual(["state"]);
  expect(readText(files, "state")).toBe("newer");
  expect(files.read(descriptor, new Uint8Array(10), 0)).toBe(3);
});

test.each<[code: string, call: (files: ProcessFiles) => unknown]>([
  ["ENOENT", (files) => files.open("missing", { read: true })],
  ["ENOENT", (files) => files.open("missing/file", OVERWRITE)],
  ["EEXIST", (files) => files.open("dir/file", { ...OVERWRITE, exclusive: true })],
  ["EEXIST", (files) => files.mkdir("dir")],
  ["EISDIR", (files) => files.open("dir", OVERWRITE)],
  ["EISDIR", (files) => files.rename("dir/file", "/tmp")],
  ["ENOTDIR", (files) => files.stat("dir/file/child")],
  ["ENOTDIR", (files) => files.stat("dir/file/")],
  ["ENOTDIR", (files) => files.stat("dir/file/../file")],
  ["ENOTDIR", (files) => files.rename("dir/file", "new/")],
  ["ENOENT", (files) => files.stat("missing/../dir/file")],
  ["EISDIR", (files) => files.open("new/", OVERWRITE)],
  ["EEXIST", (files) => files.link("dir/file", "dir/file")],
  ["EPERM", (files) => files.link("dir", "new")],
  ["EINVAL", (files) => files.lseek(files.open("dir/file", { read: true }), -8, "end")],
  ["ENOTEMPTY", (files) => files.rmdir("dir")],
  ["EINVAL", (files) => files.rename("dir", "dir/child")],
  ["EBADF", (files) => files.write(files.open("dir/file", { read: true }), encode("x"), null)],
])("a call that POSIX refuses with %s changes nothing (%#)", (code, call) => {
  const files = createFiles();
  files.mkdir("dir");
  writeText(files, "dir/file", "content");
  expect(() => call(files)).toThrow(code);
  expect(readText(files, "dir/file")).toBe("content");
});

test("a full disk refuses writes until a file is deleted", () => {
  const files = createFiles(20_000);
  writeText(files, "first", "x".repeat(10_000));
  expect(() => writeText(files, "second", "x".repeat(10_000))).toThrow("ENOSPC");
  files.unlink("first");
  writeText(files, "second", "x".repeat(10_000));
  expect(files.stat("second").size).toBe(10_000);
});

test("timestamps come from the run's clock", () => {
  let nowMs = 0;
  const files = new ProcessFiles(new MemoryDisk(() => nowMs));
  nowMs = 7;
  writeText(files, "log", "entry");
  expect(files.stat("log").modifiedAtMs).toBe(7);
});

test("only the files in the data directory are kept with a run", () => {
  const disk = new MemoryDisk(() => 0);
  const files = new ProcessFiles(disk);
  files.mkdir("wal");
  writeText(files, "wal/1", "entry");
  writeText(files, "../../tmp/scratch", "scratch");
  expect(disk.listDataFiles()).toEqual([{ path: "wal/1", content: encode("entry") }]);
});
