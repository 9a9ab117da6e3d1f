import { pathWithPython } from "@gossip-glomers/config/python";
import { preset, selectTier } from "@gossip-glomers/config/vitest";
import { defineConfig } from "vitest/config";

export default defineConfig(({ mode }) => {
  const tier = selectTier(mode);
  return { ...preset, test: { ...preset.test, ...tier, env: { ...tier.env, PATH: pathWithPython() } } };
});
