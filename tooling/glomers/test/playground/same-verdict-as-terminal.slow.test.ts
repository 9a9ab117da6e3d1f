/**
 * A server must get the same verdict, marked line and log as a module, through its `bin.ts`, and in the
 * playground. The runs may differ, so the servers log only lines that do not depend on timing.
 */

import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { glomers, readStoredText } from "@gossip-glomers/cli/testing/glomers";
import { exitCode } from "@gossip-glomers/cli/testing/internals";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { runCode } from "@gossip-glomers/playground/testing";
import { TEMPLATES_DIRECTORY } from "@gossip-glomers/templates";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { parseTrace } from "@gossip-glomers/trace";
import { afterAll, expect, test } from "vitest";

const BIN = readFileSync(join(TEMPLATES_DIRECTORY, "library/bin.ts"), "utf8");

const OPTIONS = "--node-count 2 --time-limit 2 --rate 20";

/** Ends the line that a report must mark. */
const MARK = "// HERE";
/** Ends a line that `--json` cites, but that no report marks. */
const CITATION = "// CITED";

// The playground's worker raises this for its whole thread.
const { stackTraceLimit } = Error;
afterAll(() => {
  Error.stackTraceLimit = stackTraceLimit;
});

interface Row {
  readonly server: string;
  readonly workload: string;
  readonly source: string;
  readonly isValid: boolean;
  /** The distinct lines that the server prints on n0. They all begin with `log:`. */
  readonly log?: readonly string[];
}

function writeIds(top: string, handler: string): Pick<Row, "workload" | "source"> {
  const source = `import { RpcError, type Node, uniqueIds } from "@gossip-glomers/protocol";
${top}
export function server(node: Node): void {
  let count = 0;
  node.serve(uniqueIds, {
    ${handler}
  });
}`;
  return { workload: "unique-ids", source };
}

const ROWS: readonly Row[] = [
  {
    server: "prints as it loads and in its handler",
    ...writeIds(
      'console.log("log: loaded");',
      `generate() {
        console.error("log: %s has", node.id, new Set(node.peers), { a: "b" });
        return { id: node.id + " " + count++ };
      },`,
    ),
    isValid: true,
    log: ["log: loaded", "log: n0 has Set(1) { 'n1' } { a: 'b' }"],
  },
  {
    server: "counts in its module",
    ...writeIds("let total = 0;", `generate: () => ({ id: total++ }), ${CITATION}`),
    isValid: false,
  },
  {
    server: "throws in a helper of its handler",
    ...writeIds(`const next = (ids) => ids.last + 1; ${MARK}`, "generate: () => ({ id: next() }),"),
    isValid: false,
  },
  {
    server: "throws now and then",
    ...writeIds(
      "",
      `generate() {
        if (++count === 3) count.toFixed(-1); ${MARK}
        return { id: node.id + " " + count };
      },`,
    ),
    isValid: true,
  },
  {
    server: "overwrites a counter in lin-kv",
    workload: "g-counter",
    source: `import { linKv } from "@gossip-glomers/kv-client";
import { gCounter, type Node } from "@gossip-glomers/protocol";
export function server(node: Node): void {
  const kv = linKv<number>(node);
  node.serve(gCounter, {
    async add({ delta }) {
      const old = await kv.readOr("counter", 0);
      console.log("log: adding");
      await node.sleep(300);
      await kv.write("counter", old + delta); ${MARK}
    },
    read: async () => ({ value: await kv.readOr("counter", 0) }),
  });
}`,
    isValid: false,
    log: ["log: adding"],
  },
];

/** Further ways to log, to count and to fail, which only the nightly tier compares. */
const FURTHER_ROWS: readonly Row[] = [
  {
    server: "makes ids of its pid, and prints through process",
    ...writeIds(
      'process.stderr.write("log: loaded\\n"); console.info("log: again");',
      'generate: () => ({ id: process.pid + " " + count++ }),',
    ),
    isValid: true,
    log: ["log: loaded", "log: again"],
  },
  {
    server: "waits, and draws its ids from node:crypto",
    ...writeIds(
      'import { randomUUID } from "node:crypto"; import { setTimeout } from "node:timers/promises";',
      "generate: async () => ({ id: await setTimeout(5, randomUUID()) }),",
    ),
    isValid: true,
  },
  {
    server: "counts in globalThis",
    ...writeIds("globalThis.total ??= 0;", `generate: () => ({ id: globalThis.total++ }), ${CITATION}`),
    isValid: false,
  },
  {
    server: "returns an invalid reply",
    ...writeIds("", `generate: () => ({ ids: count++ }), ${MARK}`),
    isValid: false,
  },
  {
    server: "refuses with an RpcError",
    ...writeIds(
      "",
      `generate() {
        node.log.debug("refusing");
        throw new RpcError(11, "later"); ${MARK}
      },`,
    ),
    isValid: false,
  },
  {
    server: "throws once, and names process",
    ...writeIds(
      "",
      `generate() {
        if (++count === 3) throw new Error("unlucky"); ${MARK}
        return { id: process.pid + " " + count };
      },`,
    ),
    isValid: true,
  },
  {
    server: "throws in a timer",
    ...writeIds(
      `setTimeout(() => { throw new Error("late"); }, 500); ${MARK}`,
      'generate: () => ({ id: node.id + " " + count++ }),',
    ),
    isValid: true,
  },
];

interface Outcome {
  readonly isValid: boolean;
  /** The `line` of `--json`, which the playground does not have. */
  readonly citedLine?: number | null;
  readonly markedLine: number | null;
  readonly log: readonly string[];
}

function listPrinted(trace: string): readonly string[] {
  const lines = parseTrace(trace).events.flatMap((event) =>
    event.kind === "log" && event.node === "n0" && event.line.includes("log:") ? event.line : [],
  );
  return [...new Set(lines)];
}

async function runInTerminal({ workload, source }: Row, file: string): Promise<Outcome> {
  const path = createProject({ "package.json": '{ "type": "module" }', "server.ts": source, "bin.ts": BIN });
  symlinkSync(join(import.meta.dirname, "../../node_modules"), join(path, "node_modules"));
  // --json turns off shrinking. The playground does not shrink either.
  const args = `test -w ${workload} ${OPTIONS} --module ${file} --seed 1 --json`;
  const { code, out } = await glomers(path, ...args.split(" "));
  expect([exitCode.valid, exitCode.invalid], out).toContain(code);
  const [finding] = JSON.parse(out).tests[0].findings;
  const mark = /^▶[ ⋮]+server\.ts:(\d+)/m.exec(finding?.quotes.join("\n") ?? "");
  const isValid = code === exitCode.valid;
  const citedLine = finding?.file === "server.ts" ? finding.line : null;
  const listedLine = mark === null ? null : Number(mark[1]);
  return {
    isValid,
    // A valid run has no listing. Its warning names the line that threw.
    markedLine: isValid ? citedLine : listedLine,
    citedLine,
    log: listPrinted(readStoredText(join(path, "store/latest/trace.jsonl"))),
  };
}

async function runInPlayground({ workload, source }: Row): Promise<Outcome> {
  const response = await runCode(source, `-w ${workload} ${OPTIONS}`, 1);
  if (response.kind === "stopped") throw new Error(response.headline);
  return {
    isValid: response.data.valid === true,
    markedLine: (response.error ?? response.blame)?.line ?? null,
    log: listPrinted(response.trace),
  };
}

function findLine(source: string, ending: string): number | null {
  const index = source.split("\n").findIndex((line) => line.endsWith(ending));
  return index < 0 ? null : index + 1;
}

test.each([...ROWS, ...includeIfNightly(...FURTHER_ROWS)])(
  "the three forms agree on a server that $server",
  async (row) => {
    const markedLine = findLine(row.source, MARK);
    const expected = { isValid: row.isValid, markedLine, log: row.log ?? [] };
    const inTerminal = { ...expected, citedLine: markedLine ?? findLine(row.source, CITATION) };
    expect({
      module: await runInTerminal(row, "server.ts"),
      bin: await runInTerminal(row, "bin.ts"),
      playground: await runInPlayground(row),
    }).toEqual({ module: inTerminal, bin: inTerminal, playground: expected });
  },
);
