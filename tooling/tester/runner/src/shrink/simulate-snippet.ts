/**
 * Turns a shrunk run into a test that calls `simulate`, for the user to paste into their project.
 *
 * An edit that changes the timing can make a script miss the bug. So the test also runs random seeds with the
 * settings that found the bug, as a property test keeps generating inputs beside its stored examples.
 */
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
  withoutIneffectiveOptions,
  withoutOptions,
} from "@gossip-glomers/engine";

/** The package from which the test imports `test`. */
export type TestRunner = "vitest" | "@jest/globals" | "mocha" | "node:test";

/** One call to `simulate`. */
export interface SnippetCall {
  readonly options: TestOptions;
  readonly seeds: readonly number[];
}

interface Snippet {
  readonly title: string;
  /** The module's entry file, relative to the working directory. */
  readonly file: string;
  readonly shrunk: SnippetCall;
  /** The settings that found the bug. Null if they had no random operations. */
  readonly random: SnippetCall | null;
}

/** The options that `simulate` takes as fields, or with another default than `glomers test`. */
const REWRITTEN_OPTIONS = testOptions.filter(({ flags }) =>
  /^--(node-count|latency|rate|time-limit|at|concurrency|invariants) /.test(flags),
);

/** Vitest, Jest and Mocha allow a test only a few seconds by default. */
const TEST_ENDINGS: Readonly<Record<TestRunner, string>> = {
  vitest: "}, 60_000);",
  "@jest/globals": "}, 60_000);",
  mocha: "}).timeout(60_000);",
  "node:test": "});",
};

export function renderSnippet({ title, file, shrunk, random }: Snippet, runner: TestRunner): string {
  const { subject, workloadFile, invariantsFile } = shrunk.options;
  const testFunction = runner === "mocha" ? "it" : "test";
  const lines = [
    'import { simulate } from "glomers/simulate";',
    `import { ${testFunction} } from "${runner}";`,
  ];
  // Node reads an import's specifier as a URL, whereas Vitest and Jest read it as a path.
  const toSpecifier = runner === "node:test" || runner === "mocha" ? toUrl : toExplicitPath;
  if (workloadFile !== null) lines.push(`import workload from ${quote(toSpecifier(workloadFile))};`);
  if (invariantsFile !== null) lines.push(`import invariants from ${quote(toSpecifier(invariantsFile))};`);
  if (subject.build !== undefined)
    lines.push("", "// simulate does not run your build command, so build first.");

  const hasSignal = runner === "vitest" || runner === "node:test";
  const body = declareServer(file, runner);
  if (runner === "vitest") {
    // TypeScript accepts a `.ts` specifier only with `allowImportingTsExtensions`. Vitest resolves both.
    const compiled = file.replace(/\.([cm]?)ts$/, ".$1js");
    body.push(
      "// This import makes Vitest rerun the test after an edit. It runs the module's top-level code outside",
      "// the simulation, so remove it if that code has side effects, such as writing files.",
      `await import(${quote(toSpecifier(compiled))}).catch(() => {});`,
    );
  }
  body.push("", "// The shrunk run.", ...renderCall(shrunk, hasSignal));
  if (random !== null) {
    body.push("", "// The settings that found the bug, in case an edit changes the timing.");
    body.push(...renderCall(random, hasSignal));
  }

  lines.push(
    "",
    `${testFunction}(${quote(`regression: ${title}`)}, async (${hasSignal ? "{ signal }" : ""}) => {`,
    ...body.map(indent),
    TEST_ENDINGS[runner],
  );
  return `${lines.join("\n")}\n`;
}

function declareServer(file: string, runner: TestRunner): string[] {
  // Projects with Jest or Mocha often compile their tests to CommonJS, which has no `import.meta`.
  if (runner === "@jest/globals" || runner === "mocha") {
    return [
      "// This path is relative to the working directory.",
      `const server = ${quote(toExplicitPath(file))};`,
    ];
  }
  return [
    "// Paths are relative to the folder in which glomers ran. Adjust them if this file is elsewhere.",
    `const server = new URL(${quote(toUrl(file))}, import.meta.url);`,
  ];
}

function renderCall({ options, seeds }: SnippetCall, hasSignal: boolean): readonly string[] {
  const { workload, workloadFile, invariantsFile, nodes, script } = options;
  const fields = [
    workloadFile === null ? `workload: ${quote(workload)},` : "workload,",
    `nodes: ${nodes.length},`,
    `latency: ${options.latencyMs},`,
    `rate: ${options.rate},`,
    `timeLimit: ${options.timeLimitSeconds},`,
    `seeds: [${seeds.join(", ")}],`,
  ];
  if (invariantsFile !== null) fields.push("invariants,");
  const words = listOtherArguments(options);
  if (words.length > 0) fields.push(`options: ${quote(words.map(shellQuote).join(" "))},`);
  if (script !== null) {
    fields.push("script: [", ...formatScript(script, nodes).map((line) => `  ${quote(line)},`), "],");
  }
  if (hasSignal) fields.push("signal,");
  return ["await simulate(server, {", ...fields.map(indent), "});"];
}

/** Also spells out the defaults of `glomers test` that `simulate` would replace with a random choice. */
function listOtherArguments(options: TestOptions): readonly string[] {
  const { subject, workload, nodes, script, concurrency, keyCount } = options;
  const words = [
    ...withoutOptions(withoutIneffectiveOptions(toRunArguments(options), options), REWRITTEN_OPTIONS),
  ];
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

/** Adds `./` to a relative path, so that it is not taken for a package's name. */
function toExplicitPath(file: string): string {
  return isAbsolute(file) || /^\.\.?\//.test(file) ? file : `./${file}`;
}

/** Converts a path to a URL, relative if the path is. */
function toUrl(file: string): string {
  return toExplicitPath(file).replace(/[%#?]/g, encodeURIComponent);
}

function indent(line: string): string {
  return line === "" ? line : `  ${line}`;
}

function quote(text: string): string {
  return JSON.stringify(text);
}
