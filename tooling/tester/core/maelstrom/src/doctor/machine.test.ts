import { execFileSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { checkBin } from "./bin.ts";
import { type Machine, realMachine } from "./machine.ts";

let folder: string;
let machine: Machine;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "glomers-machine-"));
  mkdirSync(join(folder, "bin"));
  const env = { PATH: `${join(folder, "bin")}:/usr/bin:/bin` };
  machine = realMachine({ env, platform: process.platform, home: folder, directory: folder });
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

function writeProgram(name: string, text: string, mode = 0o755): string {
  const path = join(folder, "bin", name);
  writeFileSync(path, text);
  chmodSync(path, mode);
  return path;
}

describe("the real machine", () => {
  it("rejects a named pipe without blocking on it", async () => {
    const pipe = join(folder, "pipe");
    execFileSync("mkfifo", [pipe]);
    chmodSync(pipe, 0o755);
    expect(await machine.fileKind(pipe)).toBe("other");
    expect(await checkBin(pipe, machine)).toMatchObject({
      state: "failed",
      what: expect.stringContaining("a pipe"),
    });
  });

  it("finds programs as a shell does", async () => {
    const path = writeProgram("tool", "#!/bin/sh\n");
    writeProgram("text", "", 0o644);
    mkdirSync(join(folder, "bin", "folder"));
    expect(await machine.which("tool")).toBe(path);
    for (const name of ["text", "folder", "gone"]) expect(await machine.which(name)).toBeNull();
  });

  it("captures a program's stdout, stderr and exit code", async () => {
    const path = writeProgram("tool", "#!/bin/sh\necho out\necho err >&2\nexit 3\n");
    expect(await machine.run(path, [])).toEqual({ code: 3, text: "out\nerr\n" });
    expect(await machine.run(writeProgram("reader", "#!/bin/sh\ncat\n"), [])).toEqual({ code: 0, text: "" });
    expect(await machine.run(writeProgram("none", "#!/nowhere/at/all\n"), [])).toBeNull();
    expect(await machine.run(writeProgram("killed", "#!/bin/sh\nkill -9 $$\n"), [])).toBeNull();
  });

  it("classifies paths and reads the start of a file", async () => {
    const path = writeProgram("tool", "#!/bin/sh\n");
    expect(await Promise.all([path, folder, join(folder, "gone")].map(machine.fileKind))).toEqual([
      "file",
      "folder",
      "missing",
    ]);
    expect(await machine.readHead(path, 2)).toEqual(Buffer.from("#!"));
    expect([await machine.readHead(join(folder, "gone"), 2), await machine.readHead(folder, 2)]).toEqual([
      null,
      null,
    ]);
    expect(await machine.isExecutable(path)).toBe(true);
    expect(await machine.mayWrite(folder)).toBe(true);
  });

  it("measures disk and memory", async () => {
    for (const path of [folder, join(folder, "not", "yet", "there")]) {
      expect(await machine.freeDisk(path)).toBeGreaterThan(0);
    }
    const { total, available } = machine.memory();
    expect(available).toBeGreaterThan(0);
    expect(total).toBeGreaterThanOrEqual(available);
  });

  it("counts all memory of a Mac as available, because its file cache gives way", () => {
    const mac = realMachine({ env: {}, platform: "darwin", home: folder, directory: folder });
    const { total, available } = mac.memory();
    expect(available).toBe(total);
  });

  it("looks for Maelstrom in the given home", () => {
    expect(machine.locateMaelstrom()).toMatchObject({ found: false, reason: "absent" });
  });
});
