/**
 * Records how long each slow or nightly test file takes. `test:all` prints the longest-running files in
 * the slow tier.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { Reporter, TestModule } from "vitest/node";

/**
 * Returns a path relative to the package. Turborepo caches the slow tier's file, and restores it on a cache
 * hit.
 */
export function getDurationsFile(tier: "slow" | "nightly"): string {
  return `.turbo/${tier}-durations.json`;
}

export interface FileDuration {
  /** Relative to the package. */
  readonly file: string;
  readonly durationMs: number;
}

export class DurationsReporter implements Reporter {
  readonly #file: string;

  constructor(file: string) {
    this.#file = file;
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    const durations = modules.map(
      (module): FileDuration => ({ file: module.relativeModuleId, durationMs: module.diagnostic().duration }),
    );
    mkdirSync(dirname(this.#file), { recursive: true });
    writeFileSync(this.#file, JSON.stringify(durations));
  }
}
