/**
 * Hints on choosing between real time (`--bin`), which decides the official limits, and virtual time
 * (`--module`), in which a seed repeats a run exactly.
 */
import { relative, resolve } from "node:path";
import { type Subject, shellQuote } from "@gossip-glomers/engine";
import { LANGUAGES } from "@gossip-glomers/programs/detect-language";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import type { Context } from "../terminal/context.ts";

export const VIRTUAL_TIME_NOTE =
  "The test ran in virtual time, where code runs instantly, so latencies may be higher in real time (--bin).";

/**
 * Suggests the current command with `--module` instead of `--bin`. Returns null unless the subject is an
 * executable whose Go, JavaScript, TypeScript, Python or Rust source can be found.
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
  for (const language of LANGUAGES) {
    const source = await language.findSource(subject, directory);
    if (source !== null) return source;
  }
  return null;
}
