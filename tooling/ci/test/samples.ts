/**
 * Pairs a page's commands with their sample output, like Python's doctest. Every fenced block counts as
 * sample output unless its label says otherwise. New blocks are therefore tested by default.
 */

interface Sample {
  /** The line of the opening fence, from 1. */
  readonly line: number;
  readonly content: string;
}

/** An `sh` block, and the samples between it and the next one. */
export interface Step {
  readonly commands: readonly string[];
  /** Whether the block is labelled `sh fails`. */
  readonly fails: boolean;
  readonly samples: Sample[];
}

/** A block labelled `ts excerpt FILE`. */
export interface Excerpt extends Sample {
  /** The quoted file, relative to the page. */
  readonly file: string;
}

interface Block extends Sample {
  readonly label: string;
}

const NON_OUTPUT_LABELS: ReadonlySet<string> = new Set([
  "bash",
  "edn",
  "go",
  "js",
  "json input",
  "mermaid",
  "python",
  "rust",
  "text diagram",
  "ts",
  "typescript",
  "yaml",
]);

const FENCED_BLOCK = /^( *)(`{3,}|~{3,})([^\n]*)\n(.*?)\n *\2$/gms;

const ELLIPSIS = "…";

const EXCERPT_PREFIX = "ts excerpt ";

/** Exit codes up to this one are verdicts. A greater one means that the command itself is wrong. */
const LAST_VERDICT_CODE = 2;

function parseBlocks(page: string): readonly Block[] {
  return [...page.matchAll(FENCED_BLOCK)].map((block) => {
    const [, indent = "", , label = "", body = ""] = block;
    const lines = body.split("\n").map((line) => line.slice(indent.length));
    return { label, line: page.slice(0, block.index).split("\n").length, content: lines.join("\n") };
  });
}

/** Lists the contents of all blocks of commands, including those that no test runs. */
export function listShellBlocks(page: string): readonly string[] {
  return parseBlocks(page)
    .filter(({ label }) => ["bash", "sh", "sh fails"].includes(label))
    .map(({ content }) => content);
}

export function parseSteps(page: string): readonly Step[] {
  const steps: Step[] = [];
  for (const { label, line, content } of parseBlocks(page)) {
    if (label === "sh" || label === "sh fails") {
      steps.push({ commands: content.split("\n"), fails: label === "sh fails", samples: [] });
    } else if (!NON_OUTPUT_LABELS.has(label) && !label.startsWith(EXCERPT_PREFIX)) {
      // A sample without a command gets a step that prints nothing, and so fails.
      if (steps.length === 0) steps.push({ commands: [], fails: false, samples: [] });
      steps.at(-1)?.samples.push({ line, content });
    }
  }
  return steps;
}

/**
 * Whether a step's `glomers` commands passed or failed as labelled. `codes` lists only the nonzero exit
 * codes.
 */
export function acceptsExitCodes({ fails, samples }: Step, codes: readonly number[]): boolean {
  if (!fails) return codes.length === 0;
  if (samples.length > 0) return codes.length > 0;
  // Accept any verdict. A run without sample output is shortened, and may end before it fails.
  return codes.every((code) => code <= LAST_VERDICT_CODE);
}

export function parseExcerpts(page: string): readonly Excerpt[] {
  return parseBlocks(page)
    .filter(({ label }) => label.startsWith(EXCERPT_PREFIX))
    .map(({ label, line, content }) => ({ file: label.slice(EXCERPT_PREFIX.length), line, content }));
}

/** Whether the excerpt matches consecutive source lines, ignoring indentation. `// …` skips lines. */
export function matchesExcerpt(source: string, excerpt: string): boolean {
  const unindent = (text: string): string => text.replace(/^ +/gm, "");
  return matchesSample(unindent(source), unindent(excerpt).replace(/^\/\/ …$/gm, ELLIPSIS));
}

/**
 * Whether the sample matches consecutive whole lines of the output. An ellipsis within a line matches any
 * text there. An ellipsis on its own line matches any number of lines.
 */
export function matchesSample(output: string, sample: string): boolean {
  const pattern = sample.split("\n").map(compileLine).join("");
  return new RegExp(`^${pattern}`, "m").test(output);
}

function compileLine(line: string): string {
  if (line.trim() === ELLIPSIS) return "(?:.*\n)*?";
  const escaped = line.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
  return `${escaped.replaceAll(ELLIPSIS, ".*")}\n`;
}

/** Matches the commands that need a registry, which the tests do not run. */
export const REGISTRY_COMMAND: RegExp = /^(npm install|npx -y pnpm@12) (.*)$/;
