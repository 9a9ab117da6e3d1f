/**
 * What Maelstrom 0.2.4 measured for ordinary solutions to 3d and 3e, on two idle 2.0 GHz Xeon cores, with
 * Node 20 and Go 1.19. A design with several runs has their median.
 * solution-tests covers broadcast's `--part 3e`.
 */
import { expect } from "vitest";
import { createTestDirectory, fixture, glomers } from "./glomers.ts";

const MEASURES = ["msgs/op", "median latency", "max latency"] as const;

/** One number for each of `MEASURES`. */
type Figures = readonly [messagesPerOp: number, medianMs: number, maxMs: number];

export interface Design {
  /** A program in fixtures/flush-timers, with its arguments. */
  readonly program: string;
  readonly part: "3d" | "3e";
  readonly verdict: "passed" | "failed";
  readonly figures: Figures;
}

/** How far the mean of our runs may be from Maelstrom's figure, as a fraction of that figure. */
const TOLERANCES: Figures = [0.1, 0.15, 0.15];

export const DESIGNS: readonly Design[] = [
  { program: "node.mjs tree 5 120", part: "3d", verdict: "failed", figures: [5.35, 450, 718] },
  { program: "go 5 120 init", part: "3d", verdict: "failed", figures: [5.5, 456, 753] },
  { program: "go 5 120 main", part: "3d", verdict: "failed", figures: [5.3, 451, 686] },
  { program: "go 5 120 topology", part: "3d", verdict: "failed", figures: [5.25, 403, 628] },
  { program: "node.mjs tree 24 300", part: "3d", verdict: "failed", figures: [2.6, 362, 733] },
  { program: "go 24 300 main", part: "3d", verdict: "failed", figures: [2.5, 403, 730] },
  { program: "node.mjs random 3 350", part: "3e", verdict: "passed", figures: [4.9, 855, 1_774] },
  { program: "node.mjs tree 24 150", part: "3d", verdict: "passed", figures: [4.4, 221, 405] },
  { program: "node.mjs tree 4 0", part: "3d", verdict: "passed", figures: [22.3, 364, 529] },
  { program: "hub.mjs --delay 200", part: "3d", verdict: "passed", figures: [1.84, 258, 346] },
  { program: "hub.mjs --delay 230", part: "3d", verdict: "passed", figures: [1.62, 166, 379] },
];

export interface Measurement {
  readonly verdict: string;
  readonly measures: Readonly<Record<(typeof MEASURES)[number], number>>;
  readonly findings: readonly { readonly kind: string }[];
  readonly again: string;
}

/** Returns the arguments that select a design's program. They must come last. */
export function selectProgram(program: string): readonly string[] {
  const [file, ...args] = program.split(" ");
  return ["--module", fixture(`flush-timers/${file}`), "--", ...args];
}

export async function measure(program: string, part: string, seed: number): Promise<Measurement> {
  const args = [part, "--maelstrom-compat", "--json", "--seed", String(seed), ...selectProgram(program)];
  const { out } = await glomers(createTestDirectory().path, "challenges", ...args);
  return JSON.parse(out).tests[0];
}

export async function expectMaelstromFigures(design: Design, seeds: readonly number[]): Promise<void> {
  const { program, part, figures } = design;
  const runs: Measurement[] = [];
  for (const seed of seeds) runs.push(await measure(program, part, seed));
  for (const { verdict, findings } of runs) {
    if (verdict !== design.verdict) expect(findings.map(({ kind }) => kind)).toContain("close-to-limit");
  }
  for (const index of [0, 1, 2] as const) {
    const name = MEASURES[index];
    const mean = runs.reduce((sum, { measures }) => sum + measures[name], 0) / runs.length;
    expect.soft(Math.abs(mean / figures[index] - 1), `${name} is ${mean}`).toBeLessThan(TOLERANCES[index]);
  }
}
