import { pathWithPython } from "@gossip-glomers/config/python";
import { preset } from "@gossip-glomers/config/vitest";
import { defineConfig } from "vitest/config";

export default defineConfig({ ...preset, test: { ...preset.test, env: { PATH: pathWithPython() } } });
