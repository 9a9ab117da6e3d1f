/**
 * Pairs a page's commands with the output that it shows for them, as Python's doctest does. Every fenced block
 * is such a sample unless its label says otherwise, so that a new one is tested by default.
 */

interface Sample {
  /** The line of the opening fence, from 1. */
  readonly line: number;
  readonly content: string;
}

/** An `sh` block, and the samples between it and the next one. */
export interface Step {
  readonly commands: readonly string[];
  readonly samples: Sample[];
}

const NON_OUTPUT_LABELS: ReadonlySet<string> = new Set([
  "bash",
  "edn",
  "go",
  "js",
  "json input",
  "mermaid",
  "python",
  "text diagram",
  "ts",
  "typescript",
  "yaml",
]);

const FENCED_BLOCK = /^( *)(`{3,}|~{3,})([^\n]*)\n(.*?)\n *\2$/gms;

const ELLIPSIS = "…";

export function parseSteps(page: string): readonly Step[] {
  const steps: Step[] = [];
  for (const block of page.matchAll(FENCED_BLOCK)) {
    const [, indent = "", , label = "", body = ""] = block;
    const lines = body.split("\n").map((line) => line.slice(indent.length));
    if (label === "sh") {
      steps.push({ commands: lines, samples: [] });
    } else if (!NON_OUTPUT_LABELS.has(label)) {
      // A sample without a command gets a step that prints nothing, and so fails.
      if (steps.length === 0) steps.push({ commands: [], samples: [] });
      const line = page.slice(0, block.index).split("\n").length;
      steps.at(-1)?.samples.push({ line, content: lines.join("\n") });
    }
  }
  return steps;
}

/**
 * Tests whether the sample is a run of whole lines of the output. An ellipsis stands for any part of a line
 * or, alone on its line, for any number of lines.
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
