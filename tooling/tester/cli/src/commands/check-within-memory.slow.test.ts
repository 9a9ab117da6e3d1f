import { execFileSync, spawn, spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { admitHistory } from "@gossip-glomers/runner/memory/admit-history";
import type { MemoryLimits } from "@gossip-glomers/runner/memory/limits";
import { afterAll, describe, expect, test } from "vitest";
import { bin, createTempDirectory, environment, glomers, glomersInChild } from "../../test/utils/glomers.ts";
import { admitHistories } from "./check-within-memory.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

const WRITE =
  "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n";
const STALE_READ = "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value nil}\n";

function write(name: string, text: string): string {
  const path = join(directory.path, name);
  mkdirSync(join(path, ".."), { recursive: true });
  writeFileSync(path, name.endsWith(".gz") ? gzipSync(text) : text);
  return path;
}

function createLimits(heapBytes: number, processBytes: number): MemoryLimits {
  return {
    heap: { source: "heap", bytes: heapBytes, reservedBytes: 0 },
    process: { source: "cgroup", bytes: processBytes, reservedBytes: 0 },
  };
}

describe("before it is parsed", () => {
  test.each([
    ["plain.edn", "plain.edn", WRITE],
    ["packed.edn.gz", "packed.edn.gz", WRITE],
    ["plain.json", "plain.json", '{"type": "invoke"}\n'],
    ["maelstrom", "maelstrom/history.txt", "0\t:invoke\t:read\tnil\n"],
    ["ours", "ours/trace.jsonl.gz", '{"kind":"op","op":{"type":"invoke"}}\n'],
  ])("%s is refused if its operations cannot fit", async (name, file, operation) => {
    write(file, operation.repeat(1001));
    const path = join(directory.path, name);
    expect(await admitHistory(path, createLimits(330_000, 8e9))).toMatchObject({
      reason: expect.stringMatching(/over 1000 operations, too many for Node's heap.*--max-old-space-size/),
    });
    expect(await admitHistory(path, createLimits(340_000, 8e9))).toMatchObject({ kind: "uncertain" });
    expect(await admitHistory(path, createLimits(4e9, 8e9))).toMatchObject({ kind: "fits" });
  });

  test("a compressed file is refused if its text cannot fit", async () => {
    expect(await admitHistory(write("blank.edn.gz", " ".repeat(3e6)), createLimits(4e9, 4e6))).toMatchObject({
      reason: expect.stringContaining("2.0 MB of text, too much for this container's 4.0 MB"),
    });
  });

  test("the frames of a stack trace do not count as operations", async () => {
    const path = write("frames.edn", '[clojure.lang.AFn invoke "AFn.java" 22]\n'.repeat(2000));
    expect(await admitHistory(path, createLimits(330_000, 8e9))).toMatchObject({ kind: "uncertain" });
  });

  test("the text of earlier pipes counts against the limit", async () => {
    const source = write("padded.edn", WRITE + " ".repeat(1.5e6));
    const paths = ["first.edn", "second.edn"].map((name) => join(directory.path, name));
    for (const path of paths) {
      execFileSync("mkfifo", [path]);
      spawn("/bin/sh", ["-c", 'cat "$0" > "$1"', source, path], { stdio: "ignore" });
    }
    const admissions = await admitHistories(paths, directory.path, createLimits(4e9, 4e6));
    expect([...admissions.values()].map(({ kind }) => kind)).toEqual(["uncertain", "refused"]);
  });

  test("a run's journal counts towards its size", async () => {
    write("journaled/history.edn", WRITE);
    write("journaled/net-journal/0.fressian", " ".repeat(20_000));
    const limits = createLimits(1e9 + 1e6, 8e9);
    expect(await admitHistory(join(directory.path, "journaled"), limits)).toMatchObject({
      kind: "uncertain",
    });
  });
});

describe("under a small limit", () => {
  const SMALL_HEAP = { NODE_OPTIONS: "--max-old-space-size=24 --max-semi-space-size=1" };

  test("a history that uses up the heap gets one line, and the others their verdicts", async () => {
    const wideWrite = WRITE.replaceAll(":value 1", `:value [${"{:a 1.5} ".repeat(300_000)}]`);
    write("wide.edn", wideWrite);
    write("small.edn", WRITE);
    const args = ["check", "-w", "lin-kv", "--json", "wide.edn", "small.edn"];
    const { code, out, err } = await glomersInChild(SMALL_HEAP, directory.path, ...args);
    expect(err).toMatch(/^wide\.edn is too large: checking it used up Node's heap of \d+ MB\. [^\n]*\n$/);
    expect(JSON.parse(out)).toMatchObject([
      { directory: "small.edn", valid: true },
      { directory: "wide.edn", valid: "unknown" },
    ]);
    expect(code).toBe(254);
  });

  test("a pipe that fits gets the same report as a file without the limit", async () => {
    const path = write("stale.edn", WRITE + STALE_READ);
    const expected = await glomers(directory.path, "check", "-w", "lin-kv", "stale.edn");
    execFileSync("mkfifo", [join(directory.path, "piped.edn")]);
    spawn("/bin/sh", ["-c", 'cat "$0" > piped.edn', path], { cwd: directory.path, stdio: "ignore" });
    const piped = await glomersInChild(SMALL_HEAP, directory.path, "check", "-w", "lin-kv", "piped.edn");
    expect(piped).toEqual({ code: 1, out: expected.out.replace("stale.edn", "piped.edn"), err: "" });
  });

  describe.runIf(process.platform === "linux")("at ulimit -d", () => {
    function checkInShell(kibibytes: number, operands: string) {
      const command = `"$0" --max-old-space-size=4096 "$1" check -w lin-kv ${operands}`;
      const args = ["-c", `ulimit -d ${kibibytes}; ${command}`, process.execPath, bin, WRITE];
      return spawnSync("bash", args, { cwd: directory.path, env: environment, encoding: "utf8" });
    }

    test.each([[850_000, "870 MB"], ...includeIfNightly([1_000_000, "1.0 GB"])])(
      "of %i KiB, an endless pipe is refused, and the next history is checked",
      (kibibytes, size) => {
        write("next.edn", WRITE);
        const { status, stdout, stderr } = checkInShell(kibibytes, '/dev/stdin next.edn < <(yes "$2")');
        expect(stderr).toMatch(/^\/dev\/stdin is too large: [^\n]*\n$/);
        expect(stderr).toContain(`the ${size} that ulimit -d allows`);
        expect(stdout).toMatch(/^next\.edn +lin-kv +VALID/m);
        expect(status).toBe(254);
      },
    );
  });
});
