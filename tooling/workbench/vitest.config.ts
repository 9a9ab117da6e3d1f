import { availableParallelism } from "node:os";
import { globalSetup, preset, readOnce, selectTier } from "@gossip-glomers/config/vitest";
import { pathWithPython } from "@gossip-glomers/guests/testing/python";
import { defineConfig } from "vitest/config";

export default defineConfig(({ mode }) => {
  const tier = selectTier(mode);
  return {
    ...preset,
    // The workloads in `test/define-workloads/workloads` import the API as a user does.
    resolve: { alias: { "glomers/workload": "@gossip-glomers/engine/workload" } },
    test: {
      ...preset.test,
      ...tier,
      env: { ...tier.env, PATH: pathWithPython() },
      // Use all cores for long tests, because this package has most of them and finishes last.
      maxWorkers: mode === "slow" || mode === "nightly" ? availableParallelism() : 1,
      pool: "forks",
      globalSetup: [globalSetup, "test/utils/copy-fixtures.ts"],
      // Bypass Vitest's transforms for node programs, because `glomers` also imports them untransformed.
      server: { deps: { external: [...readOnce, /\/glomers-test-/, /\/test\/(fixtures|variants)\//] } },
    },
  };
});
