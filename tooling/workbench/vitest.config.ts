import { pathWithPython } from "@gossip-glomers/config/python";
import { preset, readOnce } from "@gossip-glomers/config/vitest";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

/** Without cached timings, Vitest starts with the largest files. These are small but slow, so they go first. */
const SLOW_TESTS = /(claims|limits|pages|shrink|sweep)\.test\.ts$/;

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return [true, false].flatMap((isSlow) =>
      sorted.filter(({ moduleId }) => SLOW_TESTS.test(moduleId) === isSlow),
    );
  }
}

export default defineConfig({
  ...preset,
  // The workloads in `test/workloads` import the API as a user does.
  resolve: { alias: { "glomers/workload": "@gossip-glomers/engine/workload" } },
  test: {
    ...preset.test,
    // Most tests wait for nodes that run in real time.
    maxWorkers: 4,
    pool: "forks",
    env: { PATH: pathWithPython() },
    sequence: { sequencer: LongestFirst },
    // Import the nodes untransformed, as `glomers` does.
    server: { deps: { external: [...readOnce, /\/glomers-test-/, /\/test\/(fixtures|variants)\//] } },
  },
});
