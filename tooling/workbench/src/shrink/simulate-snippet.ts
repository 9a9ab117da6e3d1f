/** Turns a shrunk run into a test that calls `simulate`, for the user to paste into their project. */
import { isAbsolute } from "node:path";
import {
  DEFAULT_KEY_COUNT,
  formatScript,
  getDefaultClientsPerNode,
  isTransactional,
  shellQuote,
  type TestOptions,
  testOptions,
  toRunArguments,
  withoutOptions,
} from "@gossip-glomers/engine";
import type { TestCase } from "../run/test.ts";

/** The packages from which the test imports `simulate` and `test`. */
export interface SnippetImports {
  readonly cli: "glomers" | "@gossip-glomers/workbench";
  readonly runner: "vitest" | "@jest/globals" | "node:test";
}

/** The options that `simulate` takes as fields, or with another default than `glomers test`. */
const REWRITTEN_OPTIONS = testOptions.filter(({ flags }) =>
  /^--(node-count|latency|rate|time-limit|at|concurrency) /.test(flags),
);

export function renderSnippet({ options, seed }: TestCase, title: string, imports: SnippetImports): string {
  const { subject, workload, workloadFile, nodes, script } = options;
  const lines = [
    `import { simulate } from "${imports.cli}/simulate";`,
    `import { test } from "${imports.runner}";`,
  ];
  if (workloadFile !== null) lines.push(`import workload from ${quote(toSpecifier(workloadFile))};`);
  if (subject.build !== undefined)
    lines.push("", "// simulate does not run your build command, so build first.");

  const fields = [
    workloadFile === null ? `workload: ${quote(workload)},` : "workload,",
    `nodes: ${nodes.length},`,
    `latency: ${options.latencyMs},`,
    `rate: ${options.rate},`,
    `timeLimit: ${options.timeLimitSeconds},`,
    `seeds: [${seed}],`,
  ];
  const words = listOtherArguments(options);
  if (words.length > 0) fields.push(`options: ${quote(words.map(shellQuote).join(" "))},`);
  if (script !== null) {
    fields.push("script: [", ...formatScript(script, nodes).map((line) => `  ${quote(line)},`), "],");
  }

  // Vitest and Jest allow five seconds by default, which compiling large packages can exceed.
  const timeout = imports.runner === "node:test" ? "" : ", 60_000";
  lines.push(
    "",
    `test(${quote(`regression: ${title}`)}, async () => {`,
    `  await simulate(${quote(subject.file)}, {`,
    ...fields.map((field) => `    ${field}`),
    "  });",
    `}${timeout});`,
  );
  return `${lines.join("\n")}\n`;
}

/** Also spells out the defaults of `glomers test` that `simulate` would replace with a random choice. */
function listOtherArguments(options: TestOptions): readonly string[] {
  const { subject, workload, nodes, script, concurrency, keyCount } = options;
  const words = [...withoutOptions(toRunArguments(options), REWRITTEN_OPTIONS)];
  if (script === null || concurrency !== getDefaultClientsPerNode(workload) * nodes.length) {
    words.push("--concurrency", String(concurrency));
  }
  if (keyCount === null && (workload === "kafka" || isTransactional(workload))) {
    words.push("--key-count", String(DEFAULT_KEY_COUNT));
  }
  for (const [name, value] of Object.entries(subject.env ?? {})) words.push("--env", `${name}=${value}`);
  if (subject.args.length > 0) words.push("--", ...subject.args);
  return words;
}

function toSpecifier(file: string): string {
  return isAbsolute(file) || /^\.\.?\//.test(file) ? file : `./${file}`;
}

function quote(text: string): string {
  return JSON.stringify(text);
}
