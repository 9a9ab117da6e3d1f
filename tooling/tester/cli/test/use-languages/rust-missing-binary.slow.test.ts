import { expect, it } from "vitest";
import { createFolder, glomers } from "../utils/built-cli.ts";

const MANIFEST = '[package]\nname = "echo"\nversion = "0.1.0"\n';

it.each([
  ["Cargo.toml", "target/release/echo", /run cargo build --release$/m],
  ["Cargo.toml", "target/debug/echo", /run cargo build$/m],
  ["node/Cargo.toml", "node/target/release/echo", /run cargo build --release in node$/m],
])("beside %s, the error for a missing %s names its build", (manifest, bin, advice) => {
  const { code, err } = glomers(createFolder({ [manifest]: MANIFEST }), `test -w echo --bin ${bin}`);
  expect(code).toBe(254);
  expect(err).toMatch(advice);
});

it("without a Cargo.toml, the error does not name Cargo", () => {
  const { code, err } = glomers(createFolder(), "test -w echo --bin target/release/echo");
  expect(code).toBe(254);
  expect(err).not.toContain("cargo");
});
