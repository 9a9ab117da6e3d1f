import { availableParallelism } from "node:os";
import { pathWithPython } from "@gossip-glomers/config/python";
import { preset, readOnce, selectTier } from "@gossip-glomers/config/vitest";
import { defineConfig } from "vitest/config";

/** Released tests are never renamed, so their names cannot say their tier. */
const RELEASED = "test/released/**/*.test.ts";
const RELEASED_IN_REAL_TIME = "test/released/0f13afb/node-logs.test.ts";

export default defineConfig(({ mode }) => {
  const { include, exclude, env } = selectTier(mode);
  if (mode === "quick") exclude.push(RELEASED);
  if (mode === "real") include.push(RELEASED_IN_REAL_TIME);
  if (mode === "slow") {
    include.push(RELEASED);
    exclude.push(RELEASED_IN_REAL_TIME);
  }
  return {
    ...preset,
    // The workloads in `test/workloads` import the API as a user does.
    resolve: { alias: { "glomers/workload": "@gossip-glomers/engine/workload" } },
    test: {
      ...preset.test,
      include,
      exclude,
      env: { ...env, PATH: pathWithPython() },
      // This package has most of the long tests, so they outlast those of the others.
      maxWorkers: mode === "slow" || mode === "nightly" ? availableParallelism() : 1,
      pool: "forks",
      globalSetup: "test/copy-fixtures.ts",
      // Import the nodes untransformed, as `glomers` does.
      server: { deps: { external: [...readOnce, /\/glomers-test-/, /\/test\/(fixtures|variants)\//] } },
    },
  };
});
