/** The workloads that `-w` selects by name: Maelstrom's ten, and the examples. */
import type { WorkloadName } from "@gossip-glomers/protocol";
import { OptionError } from "../options/option.ts";
import { InvalidValue, type Parse } from "../options/parsers.ts";
import bank from "./examples/bank.ts";
import kv from "./examples/kv.ts";
import multiRegister from "./examples/multi-register.ts";
import mutex from "./examples/mutex.ts";
import queue from "./examples/queue.ts";
import register from "./examples/register.ts";
import { maelstromWorkloads } from "./maelstrom.ts";
import { exampleNames } from "./names.ts";
import type { Workload } from "./workload.ts";

export const examples: readonly Workload[] = [bank, kv, multiRegister, mutex, queue, register];

const workloadsByName: ReadonlyMap<string, Workload> = new Map(
  [...Object.values(maelstromWorkloads), ...examples].map((workload) => [workload.name, workload]),
);

/** Returns null if no workload of that name comes with glomers. */
export function findWorkload(name: string): Workload | null {
  return workloadsByName.get(name) ?? null;
}

/** Returns the first example that has all of these functions, or null. */
export function findExample(functions: readonly string[]): Workload | null {
  return examples.find((example) => functions.every((f) => example.functions.includes(f))) ?? null;
}

export function isMaelstromWorkload(name: string): name is WorkloadName {
  return Object.hasOwn(maelstromWorkloads, name);
}

/**
 * Whether Elle's consistency models apply. Compares full names, because a custom workload's name may also
 * start with `txn-`.
 */
export function isTransactional(name: string): boolean {
  return name === "txn-list-append" || name === "txn-rw-register";
}

export function isSetOrCounter(name: string): boolean {
  return ["broadcast", "g-set", "g-counter", "pn-counter"].includes(name);
}

/** Whether the value of `-w` is a path. Names contain neither slashes nor dots. */
export function isWorkloadFile(reference: string): boolean {
  return /[/\\]|\.[cm]?[jt]s$/.test(reference);
}

/** Lists everything that `-w` accepts, to complete "one of …". */
export function describeWorkloadChoices(): string {
  const maelstromNames = Object.keys(maelstromWorkloads).join(", ");
  return `${maelstromNames}; the examples ${exampleNames.join(", ")}; or a workload file, such as ./lock.ts`;
}

/** Parses the value of `-w`: a name, or the path of a file. It does not load the file. */
export const parseWorkloadReference: Parse<string> = (text) => {
  if (isWorkloadFile(text) || workloadsByName.has(text)) return text;
  throw new InvalidValue(`Must be one of ${describeWorkloadChoices()}`);
};

/**
 * Returns the workload that a value of `-w` stands for. The engine never loads a file: a path may come from
 * a stored run, and running its code is the user's decision.
 *
 * @param loaded - the workload, if the caller has it already
 * @throws {OptionError} if `reference` is a file that the caller has not loaded
 */
export function selectWorkload(reference: string, loaded?: Workload): Workload {
  const workload = loaded ?? findWorkload(reference);
  if (workload !== null) return workload;
  throw createUnnamedFileError(reference);
}

export function createUnnamedFileError(file: string): OptionError {
  return new OptionError(
    `This run needs the workload file ${file}. A workload is code, so glomers loads it only if you name it: ` +
      "pass it with -w",
  );
}
