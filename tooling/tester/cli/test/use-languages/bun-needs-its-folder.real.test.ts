import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { createFolder, glomers } from "../utils/built-cli.ts";

const hasBun = spawnSync("bun", ["--version"]).status === 0;

const LOGGING_ECHO = `import { appendFileSync } from "node:fs";
for await (const line of console) {
  if (line === "") continue;
  const { src, dest, body } = JSON.parse(line);
  let reply = { type: "init_ok" };
  try {
    if (body.type === "echo") {
      appendFileSync("logs/node.log", body.echo);
      reply = { type: "echo_ok", echo: body.echo };
    }
  } catch (error) {
    reply = { type: "error", code: 13, text: String(error) };
  }
  console.log(JSON.stringify({ src: dest, dest: src, body: { ...reply, in_reply_to: body.msg_id } }));
}
`;

it.skipIf(!hasBun)("a node for Bun that needs its folder passes, although it catches its errors", () => {
  const folder = createFolder({ "echo.ts": LOGGING_ECHO, "bun.lock": "", "logs/about.txt": "" });
  const { code, out, err } = glomers(folder, "challenges 1 --seed 1 --maelstrom-compat");
  expect(code, out + err).toBe(0);
});
