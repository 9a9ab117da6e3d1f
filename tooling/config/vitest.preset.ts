/** The Vitest preset of the workspace. */
import { fileURLToPath } from "node:url";
import type { ViteUserConfig } from "vitest/config";
import { HANG_TIMEOUT_MS } from "./timeouts.ts";

/**
 * Modules that Node loads itself, once: built packages and the browser. Vitest would transform them for each
 * file.
 */
export const readOnce: RegExp[] = [/\/dist\//, /\/config\/browser\.ts$/];

export const preset: ViteUserConfig = {
  test: {
    include: ["src/**/*.test.ts", "test/**/*.test.ts"],
    setupFiles: [fileURLToPath(new URL("vitest.setup.ts", import.meta.url))],
    // Turborepo already runs packages in parallel, and a second worker would load and warm up the same code
    // again. Threads start faster than processes.
    maxWorkers: 1,
    pool: "threads",
    // Isolation costs a third of a second per file, and no test leaves global state behind.
    isolate: false,
    server: { deps: { external: readOnce } },
    // A wait times out before its test does, so that the failure names the wait.
    testTimeout: 2 * HANG_TIMEOUT_MS,
    hookTimeout: HANG_TIMEOUT_MS,
    expect: { poll: { timeout: HANG_TIMEOUT_MS } },
    restoreMocks: true,
    passWithNoTests: false,
  },
};
