/** The Vitest configuration for tests that run the CLI in their own process. */

import { availableParallelism } from "node:os";
import { join } from "node:path";
import { globalSetup, preset, readOnce, selectTier } from "@gossip-glomers/config/vitest";
import { pathWithPython } from "@gossip-glomers/python/testing/python";
import type { ViteUserConfig } from "vitest/config";
import { SHORT_RUN_FLAGS } from "./v8-flags.ts";

/** The CLI's source starts its threads and its launcher from the bundle. */
const BUNDLE_URL = new URL("../../dist/", import.meta.url).href;

/** Returns the environment variables that the CLI needs to run in a test's own process. */
export function createCliEnvironment(): Record<string, string> {
  return { PATH: pathWithPython(), GLOMERS_TEST_BUNDLE_URL: BUNDLE_URL };
}

export function configureCliTests(mode: string): ViteUserConfig {
  const tier = selectTier(mode);
  return {
    ...preset,
    // The workloads in `test/define-workloads/workloads` import the API as a user does.
    resolve: { alias: { "glomers/workload": "@gossip-glomers/engine/workload" } },
    test: {
      ...preset.test,
      ...tier,
      env: { ...tier.env, ...createCliEnvironment() },
      // Use all cores for long tests, because the CLI has most of them, and they finish last.
      maxWorkers: mode === "quick" ? 1 : availableParallelism(),
      pool: "forks",
      execArgv: [...SHORT_RUN_FLAGS, "--min-semi-space-size=32"],
      globalSetup: [globalSetup, join(import.meta.dirname, "copy-fixtures.ts")],
      // Bypass Vitest's transforms for node programs, because `glomers` also imports them untransformed.
      server: { deps: { external: [...readOnce, /\/glomers-test-/, /\/test\/(fixtures|variants)\//] } },
    },
  };
}
