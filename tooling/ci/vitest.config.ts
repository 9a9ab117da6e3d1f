import { pathWithPython } from "@gossip-glomers/config/python";
import { preset } from "@gossip-glomers/config/vitest";
import { defineConfig } from "vitest/config";

// Most tests wait for programs.
export default defineConfig({
  ...preset,
  test: { ...preset.test, maxWorkers: 2, env: { PATH: pathWithPython() } },
});
