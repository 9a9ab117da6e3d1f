import type { RunName } from "./plan.ts";

/**
 * Returns a run's display name, without an article: `extra test "healed partition"`. `--json` uses the bare
 * name.
 */
export function nameRun(run: RunName): string {
  if (run === "official") return "official test";
  if (run === "process") return "check in real time";
  return run === "smoke" ? "first extra test" : `extra test "${run}"`;
}
