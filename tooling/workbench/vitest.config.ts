import { pathWithPython } from "@gossip-glomers/config/python";
import { preset, readOnce } from "@gossip-glomers/config/vitest";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

/** Without times of an earlier run, vitest begins with the largest files. These are small and take long. */
const LONG = /(claims|limits|pages|shrink|sweep)\.test\.ts$/;

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return [true, false].flatMap((isLong) => sorted.filter(({ moduleId }) => LONG.test(moduleId) === isLong));
  }
}

export default defineConfig({
  ...preset,
  test: {
    ...preset.test,
    // Most tests wait for nodes that run in real time.
    maxWorkers: 4,
    pool: "forks",
    env: { PATH: pathWithPython() },
    sequence: { sequencer: LongestFirst },
    // Nodes are imported as `glomers` does it, without a compiler.
    server: { deps: { external: [...readOnce, /\/glomers-test-/, /\/test\/(fixtures|variants)\//] } },
  },
});
