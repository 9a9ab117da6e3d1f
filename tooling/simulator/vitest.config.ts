import { pathWithPython } from "@gossip-glomers/config/python";
import { preset, selectTier } from "@gossip-glomers/config/vitest";
import { defineConfig } from "vitest/config";

export default defineConfig(({ mode }) => {
  const tier = selectTier(mode);
  const env = { ...tier.env, PATH: pathWithPython() };
  // Use forks, because `spawnWithPipes` creates real pipes only on a main thread.
  return { ...preset, test: { ...preset.test, ...tier, env, pool: "forks" } };
});
