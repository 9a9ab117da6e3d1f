/**
 * Hints on choosing between real time (`--bin`), which decides the official limits, and virtual time
 * (`--module`), in which a seed repeats a run exactly.
 */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { type Subject, shellQuote } from "@gossip-glomers/engine";
import { isJavaScriptProgram, isPythonProgram, mayBeJavaScript } from "@gossip-glomers/guests/node";
import { getCliName } from "../cli/cli-name.ts";
import type { Context } from "../cli/context.ts";
import { readHead } from "../files.ts";
import type { CargoBinary } from "./cargo/crate.ts";
import { listBinariesBelow } from "./cargo/find-binary.ts";
import { findToolchainNeed } from "./cargo/run-cargo.ts";
import { isCommandLine, listNamedFiles } from "./command-line.ts";
import { formatPythonProcess } from "./python-process.ts";

export const REAL_TIME_NOTE =
  "Code takes no time on this simulated clock, so latencies may be higher in real time (--bin).";

/** Go's linker puts a build id this close to the start of an executable. */
const GO_HEADER_BYTES = 32_768;
const GO_BUILD_ID = /Go build ID: |Go\0\0[\w-]{20}\//;

/**
 * Returns a line that offers the current command with `--module` in place of `--bin`. Returns null if the subject is no executable,
 * or if its source in Go, JavaScript, TypeScript, Python or Rust is not at hand.
 */
export async function offerVirtualTime(
  subject: Subject,
  { argv, programArgs, directory }: Pick<Context, "argv" | "programArgs" | "directory">,
): Promise<string | null> {
  if (subject.kind !== "bin") return null;
  // An unreadable file or a syntax error only means that there is nothing to suggest.
  const source = await findSource(subject, directory).catch(() => null);
  if (source === null) return null;
  const module =
    source === resolve(directory, subject.file) ? subject.file : relative(directory, source) || ".";
  const words = argv.flatMap((word, index) => {
    if (argv[index - 1] === "--bin") return [];
    return word === "--bin" || word.startsWith("--bin=") ? ["--module", module] : [word];
  });
  if (!words.includes("--module")) words.push("--module", module);
  if (programArgs.length > 0) words.push("--", ...programArgs);
  return `On a simulated clock (virtual time), a run repeats exactly: ${[getCliName(), ...words.map(shellQuote)].join(" ")}`;
}

async function findSource(subject: Subject, directory: string): Promise<string | null> {
  if (isCommandLine(subject, directory)) {
    const isStartedSo = (path: string): boolean =>
      isPythonProgram(path) && formatPythonProcess(path, directory) === subject.file;
    return listNamedFiles(subject.file, directory).find(isStartedSo) ?? null;
  }
  const program = resolve(directory, subject.file);
  if (isPythonProgram(program)) return program;
  const binary = findCargoSource(program);
  if (binary !== null) return (await findToolchainNeed(binary)) === null ? binary.entry : null;
  const head = readHead(program, GO_HEADER_BYTES);
  if (GO_BUILD_ID.test(head)) return findGoPackage(program, directory);
  if (!mayBeJavaScript(program) || /^#!.*\b(deno|bun)\b/.test(head)) return null;
  return (await isJavaScriptProgram(program)) ? program : null;
}

/** Recognises an executable in its usual place, such as `target/release/echo`. */
function findCargoSource(program: string): CargoBinary | null {
  const target = dirname(dirname(program));
  if (basename(target) !== "target") return null;
  return listBinariesBelow(dirname(target)).find(({ name }) => name === basename(program)) ?? null;
}

/**
 * Looks where `go build` and `go install` are usually run. An executable lists the paths of its sources, which
 * proves that a package is the right one.
 */
function findGoPackage(program: string, directory: string): string | null {
  const executable = readFileSync(program);
  const roots = [dirname(program), directory, dirname(dirname(program))];
  const name = basename(program);
  const candidates = roots.flatMap((root) => [root, join(root, name), join(root, "cmd", name)]);
  const hasMainFile = (folder: string): boolean =>
    readdirSync(folder).some(
      (file) =>
        file.endsWith(".go") &&
        executable.includes(join(realpathSync(folder), file)) &&
        /^func main\(/m.test(readFileSync(join(folder, file), "utf8")),
    );
  return (
    candidates.find(
      (folder) => existsSync(folder) && statSync(folder).isDirectory() && hasMainFile(folder),
    ) ?? null
  );
}
