/** Collects the warnings of one call to `simulate`, so that each is printed once however many seeds have it. */
import { type Finding, getTraits, isReasonForVerdict } from "@gossip-glomers/diagnostics";
import type { RunResult } from "@gossip-glomers/engine";

/**
 * Lists a run's warnings. Like a sweep, skips those that correct nodes get under faults. If a run is not
 * valid, its other warnings may only describe the outage, so this keeps just the definite problems.
 */
export function listWarnings({ valid, findings }: RunResult): readonly Finding[] {
  if (valid !== true) return findings.filter(isDefiniteProblem);
  return findings.filter((finding) => !isReasonForVerdict(finding) && !getTraits(finding).isRoutineWarning);
}

function isDefiniteProblem({ kind }: Finding): boolean {
  return kind === "uncaught-error" || kind === "unfired-fault";
}

interface Warning {
  readonly first: Finding;
  readonly seeds: Set<number>;
}

export class WarningLog {
  readonly #warnings = new Map<string, Warning>();

  add(findings: readonly Finding[], seed: number): void {
    for (const finding of findings) {
      // Tell exceptions and script lines apart, because the user has to fix each one.
      const key = isDefiniteProblem(finding) ? `${finding.kind} ${finding.signature}` : finding.kind;
      const warning = this.#warnings.get(key) ?? { first: finding, seeds: new Set() };
      warning.seeds.add(seed);
      this.#warnings.set(key, warning);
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
