/**
 * A report must list the code that stored, merged or dropped the value, and only lines that really ran.
 *
 * In the fixtures, `// at: name` marks a mistake. `// innocent` marks a line that only exposes a mistake or
 * forwards messages. Such a line is listed only if the diagram marks its message.
 */
import { cpSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { parseTrace, type RunCode } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { createTestDirectory, fixture, glomers } from "./glomers.ts";
import { findFalseListings } from "./true-listing.ts";

export function script(workload: string, nodeCount: number, ...lines: readonly string[]): string[] {
  return ["-w", workload, "--node-count", String(nodeCount), ...lines.flatMap((line) => ["--at", line])];
}

export const TWO_ADDS = script("g-counter", 1, "1s n0 add 3", "2s n0 add 4");
export const ADDS_AT_TWO_NODES = script("g-counter", 2, "0.1s n0 add 3", "0.2s n1 add 4");
export const DESCENDING = script(
  "broadcast",
  2,
  "1s n0 broadcast 9",
  "2s n0 broadcast 4",
  "3s n0 broadcast 12",
);
export const CUT_OFF = script("broadcast", 3, "0s n1 broadcast 1", "1-3s cut n0", "2s n1 broadcast 4");
export const CUT_OFF_LONG = script("broadcast", 3, "0s n1 broadcast 1", "1-9s cut n0", "2s n1 broadcast 4");

export async function runFixture(file: string, args: readonly string[], edit = (source: string) => source) {
  const directory = createTestDirectory();
  const folder = join(directory.path, "node");
  const isGo = file.endsWith(".go");
  if (isGo) await glomers(directory.path, "new", "node", "--lang", "go", "-w", "echo");
  cpSync(fixture("lost-values"), folder, { recursive: true });
  symlinkSync(join(import.meta.dirname, "../../node_modules"), join(directory.path, "node_modules"));
  const source = edit(readFileSync(join(folder, file), "utf8"));
  writeFileSync(join(folder, file), source);
  const store = ["--store", join(directory.path, "store")];
  const result = await glomers(
    folder,
    "test",
    "--module",
    isGo ? "." : file,
    ...args,
    "--seed",
    "1",
    ...store,
  );
  const recorded: RunCode = JSON.parse(directory.readCurrentRun("code.json"));
  return { ...result, directory, recorded, lines: source.split("\n") };
}

/**
 * Makes each line in a function log its line number. This shows which lines ran, independently of stack
 * traces and the recorder.
 */
function addLogging(source: string, log: string): string {
  const lines = source.split("\n");
  const start = lines.findIndex((line) => line.startsWith("func "));
  const logged = lines.map((line, index) => {
    const call = `${log}("ran ${index + 1}.");`;
    if (/^\s+(\} catch|node\.on\()/.test(line)) return `${line} ${call}`;
    return index > start && /^\s+\w/.test(line) ? `${call} ${line}` : line;
  });
  return logged.join("\n");
}

interface Mistake {
  readonly file: string;
  /** The name in the line's `// at:` comment. */
  readonly mistake: string;
  readonly args: readonly string[];
  /** A part of the screen that shows the values involved. */
  readonly note: string;
}

export function testMistakes(mistakes: readonly Mistake[]): void {
  describe.each(mistakes)(
    "$file, with a mistake at $mistake",
    { timeout: GO_BUILD_TIMEOUT_MS },
    ({ file, mistake, args, note }) => {
      const isSkipped = file.endsWith(".go") && !hasGo;

      test.skipIf(isSkipped)(
        "has that line on the screen, with its values, and no innocent one",
        async () => {
          const { code, out, lines, directory } = await runFixture(file, args);
          const numbers = [...out.matchAll(/^[ ▶] [ ⋮] \S+:(\d+) /gm)].map(([, line]) => Number(line));
          const markedLine = Number(/^▶ +\d.*\(message \d+, \S+:(\d+)\)/m.exec(out)?.[1]);
          const quote = (listed: readonly number[]): string =>
            listed.map((line) => lines[line - 1]).join("\n");
          expect(code, out).toBe(1);
          expect(quote(numbers), out).toContain(`// at: ${mistake}`);
          expect(quote(numbers.filter((line) => line !== markedLine)), out).not.toContain("// innocent");
          expect(findFalseListings(out, directory.path), out).toEqual([]);
          expect(out).toContain(note);
          expect(out).not.toContain("wire.mjs");
          // The lost message went to n0.
          expect(out).not.toContain('peer = "n2"');
        },
      );

      test.skipIf(isSkipped)("is cited only for lines that the node has logged", async () => {
        const log = { "main.go": "println", "server.mjs": "node.log.warn" }[file] ?? "console.error";
        const { directory, recorded } = await runFixture(file, args, (source) => addLogging(source, log));
        const { events } = parseTrace(directory.readCurrentRun("trace.jsonl"));
        const sent = events.flatMap((event) =>
          event.kind === "send" && event.source ? { ...event.source, node: event.src } : [],
        );
        const listed = recorded.executions.flatMap(({ node, lines }) =>
          lines.map((line) => ({ ...line, node })),
        );
        for (const citations of [sent, listed]) {
          const own = citations.filter((citation) => citation.file === file);
          const unproven = own.filter(
            ({ node, line }) =>
              !events.some(
                (event) => event.kind === "log" && event.node === node && event.line.includes(`ran ${line}.`),
              ),
          );
          expect(own).not.toEqual([]);
          expect(unproven).toEqual([]);
        }
      });
    },
  );
}
