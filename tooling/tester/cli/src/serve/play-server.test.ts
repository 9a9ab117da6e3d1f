import { getCliName } from "@gossip-glomers/runner/cli-name";
import { expect, test } from "vitest";
import { adaptPageToProgram } from "./play-server.ts";

test.each(["a$&.ts", "a$'.ts", "a$$.ts"])("the page contains the file name %j unchanged", (file) => {
  const page = adaptPageToProgram('<div id="app"></div>', { kind: "module", file }, null);
  expect(page).toContain(JSON.stringify(file));
});

test("the page gets the command's name, so that all its commands start alike", () => {
  const page = adaptPageToProgram('<div id="app"></div>', { kind: "bin", file: "node" }, null);
  expect(page).toContain(`"cliName":${JSON.stringify(getCliName())}`);
});
