/** Proofs of what a report says about a node's exit, and of the advice that it gives. */
import { stripVTControlCharacters } from "node:util";
import type { PhraseId } from "../../src/wording/phrase.ts";
import { hasExcerpt } from "./node-output.ts";
import type { Proofs } from "./proof.ts";
import type { RawTrace } from "./raw-trace.ts";

/** An exit can have any cause. Under these headlines, advice therefore needs evidence of its own. */
export const EXIT_HEADLINES: ReadonlySet<PhraseId> = new Set([
  "crashed",
  "exited-silently",
  "exited-with-message",
  "killed-by-signal",
  "maelstrom-crashed-on-exit",
]);

const STACK_FRAME = /^\s+(at |File "|\d+: \S*::)/;

/** Returns the stderr lines of one node, or of all. */
function listStderr(raw: RawTrace, node?: string): readonly string[] {
  const lines: string[] = [];
  for (const event of raw.events) {
    if (event.kind !== "log" && event.kind !== "fault") continue;
    if (node !== undefined && event.node !== node) continue;
    if (event.kind === "log") lines.push(event.line);
    else if (event.fault.fault === "exited") lines.push(...event.fault.stderr);
  }
  return lines.map((line) => stripVTControlCharacters(line));
}

function ifLogged(pattern: RegExp): (fact: unknown, raw: RawTrace) => boolean {
  return (_, raw) => listStderr(raw).some((line) => pattern.test(line));
}

export const EXIT_PROOFS: Proofs = {
  crashed: ({ node, text }, raw) =>
    listStderr(raw, node).some((line) => hasExcerpt(line, text) && !STACK_FRAME.test(line)),

  "advice-run-until-killed": (_, raw) =>
    raw.events.some(
      (event) => event.kind === "fault" && event.fault.fault === "exited" && event.fault.code === 0,
    ),
  "advice-working-directory": ifLogged(/file|module|class|ENOENT/i),
  "advice-build-typescript": ifLogged(/TYPESCRIPT_SYNTAX|Cannot find module/),
  "advice-guard-map": ifLogged(/concurrent map/),
  "advice-json-numbers-are-floats": ifLogged(/is float64/),
  "advice-read-lines": ifLogged(/JSON|top-level value|Extra data|trailing characters/),
};
