/** How every package of the workspace is tested: quiet in a pipe, no globals, no network, seeds printed by fast-check. */
import { fileURLToPath } from "node:url";
import type { ViteUserConfig } from "vitest/config";

/** What Node itself reads, once for all files: other packages and the browser. Vitest would transform and run them anew for each. */
export const readOnce: RegExp[] = [/\/dist\//, /\/config\/browser\.ts$/];

export const preset: ViteUserConfig = {
  test: {
    include: ["src/**/*.test.ts", "test/**/*.test.ts"],
    setupFiles: [fileURLToPath(new URL("vitest.setup.ts", import.meta.url))],
    // turbo keeps two cores busy with packages. A second worker would read and warm up the same code, and a process takes longer to
    // start than a thread.
    maxWorkers: 1,
    pool: "threads",
    // A worker for each file would take a third of a second of its own, and no test here leaves anything behind for the next one.
    isolate: false,
    server: { deps: { external: readOnce } },
    // Only hangs are cut off: on a busy machine the longest test takes over a minute, and no test is about time.
    testTimeout: 180_000,
    hookTimeout: 60_000,
    restoreMocks: true,
    passWithNoTests: false,
  },
};
