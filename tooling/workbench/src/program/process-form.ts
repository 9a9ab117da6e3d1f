/**
 * A guest in Python or Rust is a real process, which reads the real disk. So it has the inputs and the stored passes
 * of the same program under `--bin`.
 */
import { resolve } from "node:path";
import type { Subject } from "@gossip-glomers/engine";
import type { CargoBinary } from "./cargo/crate.ts";
import { tryCargoBinary } from "./cargo/find-binary.ts";
import { planProcessLaunch } from "./cargo/plan-build.ts";
import { formatBuild } from "./find/discovery/candidate.ts";
import { formatPythonProcess, isPythonGuest } from "./python-process.ts";

/** Returns null for any subject but a guest in Rust. */
export function findRustGuest(
  { kind, file }: Pick<Subject, "kind" | "file">,
  directory: string,
): CargoBinary | null {
  return kind === "module" ? tryCargoBinary(resolve(directory, file), directory) : null;
}

/** Returns a guest in Python or Rust as a process, and any other subject as it is. It builds nothing. */
export function toProcess(subject: Subject, directory: string): Subject {
  if (isPythonGuest(subject, directory))
    return { ...subject, kind: "bin", file: formatPythonProcess(subject.file, directory) };
  const binary = findRustGuest(subject, directory);
  if (binary === null) return subject;
  const { start, build } = planProcessLaunch(binary, directory);
  return { ...subject, ...start, build: subject.build ?? formatBuild(build) };
}
