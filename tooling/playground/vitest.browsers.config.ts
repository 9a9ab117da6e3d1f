/** The lessons in three browsers. They take minutes, so they are not part of `test`. */
import { defineConfig } from "vitest/config";
import config from "./vitest.config.ts";

export default defineConfig({
  ...config,
  test: { ...config.test, include: ["test/browsers/*.browser.ts"] },
});
