import { preset, selectTier } from "@gossip-glomers/config/vitest";
import { defineConfig } from "vitest/config";

export default defineConfig(({ mode }) => ({ ...preset, test: { ...preset.test, ...selectTier(mode) } }));
