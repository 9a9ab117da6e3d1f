import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";

/** Is correct as long as no variable, argument or file gives it a prefix. */
export const ECHO = `import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
export const prefix = (process.env.ECHO_PREFIX ?? "") + (process.argv[2] ?? "") + readFileSync(new URL("prefix.txt", import.meta.url));
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = body.type === "init" ? { type: "init_ok" } : { type: "echo_ok", echo: prefix + body.echo };
  console.log(JSON.stringify({ src: dest, dest: src, body: { ...reply, in_reply_to: body.msg_id } }));
});`;

export const MODULE = { module: "echo.mjs" };
export const env = { ECHO_PREFIX: "a=b " };

export function createRepository(parts: object | null, files: Files = {}): string {
  const config = parts === null ? {} : { "glomers.json": JSON.stringify({ parts }) };
  return createProject({ "echo.mjs": ECHO, "prefix.txt": "", ...config, ...files });
}
