import { defineConfig } from "vitest/config";
import { configureCliTests } from "./test/utils/vitest-config.ts";

export default defineConfig(({ mode }) => configureCliTests(mode));
