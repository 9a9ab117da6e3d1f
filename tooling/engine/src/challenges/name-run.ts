import type { RunName } from "./plan.ts";

/** Names a run for people, without an article: `extra test "healed partition"`. `--json` has the bare name. */
export function nameRun(run: RunName): string {
  if (run === "official") return "official test";
  if (run === "process") return "process run";
  return run === "smoke" ? "first extra test" : `extra test "${run}"`;
}
