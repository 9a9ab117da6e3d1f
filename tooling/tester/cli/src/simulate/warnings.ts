/** Collects the warnings of one call to `simulate`, so that each is printed once however many seeds have it. */
import { type Finding, getTraits, isReasonForVerdict } from "@gossip-glomers/diagnostics";
import type { RunResult } from "@gossip-glomers/engine";

export interface RunWarning {
  /** Warnings with the same key are printed once. */
  readonly key: string;
  readonly summary: string;
  readonly story: Pick<Finding["story"], "headline" | "because">;
}

export function listWarnings(judged: RunResult): readonly RunWarning[] {
  return selectFindings(judged).map((finding) => ({
    // Tell exceptions and script lines apart, because the user has to fix each one.
    key: isDefiniteProblem(finding) ? `${finding.kind} ${finding.signature}` : finding.kind,
    summary: finding.summary,
    story: finding.story,
  }));
}

/**
 * Selects the findings to warn about. Like a sweep, skips the warnings that correct nodes get under faults.
 * If a run is not valid, keeps only definite problems, because its other warnings may just describe the
 * outage.
 */
function selectFindings({ valid, findings }: RunResult): readonly Finding[] {
  if (valid !== true) return findings.filter(isDefiniteProblem);
  return findings.filter((finding) => !isReasonForVerdict(finding) && !getTraits(finding).isRoutineWarning);
}

function isDefiniteProblem({ kind }: Finding): boolean {
  return kind === "uncaught-error" || kind === "unfired-fault";
}

interface Warning {
  readonly first: RunWarning;
  readonly seeds: Set<number>;
}

export class WarningLog {
  readonly #warnings = new Map<string, Warning>();

  add(warnings: readonly RunWarning[], seed: number): void {
    for (const first of warnings) {
      const warning = this.#warnings.getOrInsertComputed(first.key, () => ({ first, seeds: new Set() }));
      warning.seeds.add(seed);
    }
  }

  /** @param call - identifies the call, because a test runner does not say which test wrote to stderr */
  render(call: string): readonly string[] {
    const lines: string[] = [];
    for (const { first, seeds } of this.#warnings.values()) {
      const [seed] = seeds;
      const others = seeds.size === 1 ? "" : ` and ${seeds.size - 1} more`;
      const { headline, because } = first.story;
      lines.push(`WARNING  ${headline}`);
      if (because !== "") lines.push(`         ${because}`);
      lines.push(`         Seed ${seed}${others}, in ${call}.`);
    }
    return lines;
  }
}
