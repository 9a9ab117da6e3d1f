/** Writes `TestOptions` down again: as the words of a command, and as the header of a trace. */
import type { TraceHeader } from "@gossip-glomers/history";
import { scriptLines } from "../script/notation.ts";
import { longFlag, type OptionEntry } from "./option.ts";
import type { TestOptions } from "./read-options.ts";
import { runOptions } from "./test-options.ts";

/** The words after `glomers test` that give these options, without seed and defaults. The inverse of `readTestOptions`. */
export function testWords(options: TestOptions): readonly string[] {
  const { subject, workload, nodes, script } = options;
  const isCounted = nodes.every((node, index) => node === `n${index}`);
  const others = runValues(options).flatMap(({ name, flags, fallback, value }) => {
    const typed = name === "concurrency" ? clientsText(options) : textOf(value);
    if (name === "script" || typed === null || typed === fallback) return [];
    return typeof value === "boolean" ? [flags] : [longFlag(flags), typed];
  });
  return [
    ...["-w", workload, `--${subject.kind}`, subject.file],
    ...(isCounted ? ["--node-count", String(nodes.length)] : ["--nodes", nodes.join(",")]),
    ...others,
    ...(script === null ? [] : scriptLines(script, nodes)).flatMap((line) => ["--at", line]),
  ];
}

/** The first line of a trace: the options that shape a run. Without paths and times, it is the same on every machine. */
export function traceHeader(options: TestOptions, seed: number): TraceHeader {
  const { workload, nodes, subject, script } = options;
  const said = runValues(options).flatMap(({ name, flags, value }) => {
    if (name === "script") return script === null ? [] : [[name, scriptLines(script, nodes)]];
    const json = value instanceof Map ? Object.fromEntries(value) : value;
    return [[longFlag(flags).slice(2), json]];
  });
  return {
    kind: "run",
    version: 1,
    workload,
    nodes,
    clock: subject.kind === "module" ? "virtual" : "wall",
    seed,
    options: Object.fromEntries(said),
  };
}

function runValues(options: TestOptions) {
  const entries = Object.entries<OptionEntry>(runOptions);
  return entries.map(([name, entry]) => {
    const value: unknown = Reflect.get(options, name);
    return { ...entry, name, value };
  });
}

function textOf(value: unknown): string | null {
  if (value === null || value === false) return null;
  if (value instanceof Map) return [...value].map((pair) => pair.join("=")).join(",") || null;
  return Array.isArray(value) ? value.join(",") || null : String(value);
}

function clientsText({ concurrency, nodes }: TestOptions): string {
  return concurrency % nodes.length === 0 ? `${concurrency / nodes.length}n` : String(concurrency);
}
