import { expect, test } from "vitest";
import { adaptPageToProgram } from "./play-server.ts";

test.each(["a$&.ts", "a$'.ts", "a$$.ts"])("the page contains the file name %j unchanged", (file) => {
  const page = adaptPageToProgram('<div id="app"></div>', { kind: "module", file }, null);
  expect(page).toContain(JSON.stringify(file));
});
