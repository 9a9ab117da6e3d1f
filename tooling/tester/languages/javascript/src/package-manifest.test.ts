import { describe, expect, it } from "vitest";
import { findBin } from "./package-manifest.ts";

describe("the bin of a package", () => {
  it.each<[manifest: unknown, bin: string | null]>([
    [{ bin: "./dist/bin.js" }, "./dist/bin.js"],
    [{ bin: { "glomers-echo": "./dist/bin.js" } }, "./dist/bin.js"],
    [{ bin: { a: "./a.js", b: "./b.js" } }, null],
    [{ name: "@me/b", bin: { a: "./a.js", b: "./b.js" } }, "./b.js"],
    [{ bin: {} }, null],
    [{}, null],
    ["not a manifest", null],
  ])("of %j is %j", (manifest, bin) => {
    expect(findBin(manifest)).toBe(bin);
  });
});
