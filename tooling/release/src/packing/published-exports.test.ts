import { expect, test } from "vitest";
import { applyPublishedExports } from "./published-exports.ts";

const manifest = { name: "echo", version: "1.0.0", exports: { ".": "./src/index.ts" } };

test("the exports move out of publishConfig, where npm would warn of them, and its other fields stay", () => {
  const exports = { ".": "./dist/index.js" };
  expect(applyPublishedExports({ ...manifest, publishConfig: { access: "public", exports } })).toEqual({
    ...manifest,
    exports,
    publishConfig: { access: "public" },
  });
});

test("a manifest without published exports is returned as it is, so that its file is not rewritten", () => {
  expect(applyPublishedExports(manifest)).toBe(manifest);
});
