/** Maelstrom gives a node pipes, which it may open by their names. */
import { expect, it } from "vitest";
import { createFolder, glomers } from "../utils/built-cli.ts";

const ECHO = `#!/usr/bin/env node
const fs = require("node:fs");
fs.appendFileSync("/dev/stderr", "started\\n");
require("node:readline").createInterface({ input: fs.createReadStream("/dev/stdin") }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = body.type === "init" ? { type: "init_ok" } : { type: "echo_ok", echo: body.echo };
  const message = { src: dest, dest: src, body: { ...reply, in_reply_to: body.msg_id } };
  fs.appendFileSync("/dev/stdout", JSON.stringify(message) + "\\n");
});
`;

it("a process may open /dev/stdin, /dev/stdout and /dev/stderr", () => {
  const folder = createFolder({ "echo.cjs": ECHO });
  const { code, out, err } = glomers(folder, "test -w echo --bin echo.cjs --node-count 1 --time-limit 0.3");
  expect(code, err + out).toBe(0);
});
