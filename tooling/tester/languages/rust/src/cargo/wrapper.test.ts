import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { findUserWrapper } from "./wrapper.ts";

const configure = (wrapper: string): string => `[build]\nrustc-workspace-wrapper = "${wrapper}"`;

it("takes the user's wrapper from a variable, the nearest configuration or Cargo's home, in this order", () => {
  const root = createProject({
    "home/config.toml": configure("from-home"),
    "project/.cargo/config.toml": configure("tools/wrap"),
    "project/member/.cargo/config.toml": "[build]\njobs = 1",
  });
  const member = join(root, "project/member");
  const env = { CARGO_HOME: join(root, "home") };
  expect(findUserWrapper(member, { ...env, RUSTC_WORKSPACE_WRAPPER: "named" })).toBe("named");
  expect(findUserWrapper(member, { ...env, RUSTC_WORKSPACE_WRAPPER: "" })).toBe("");
  expect(findUserWrapper(member, env)).toBe(join(root, "project/tools/wrap"));
  expect(findUserWrapper(root, env)).toBe("from-home");
  expect(findUserWrapper(root, { CARGO_HOME: root })).toBe("");
});
