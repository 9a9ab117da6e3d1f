/** Echo nodes in plain JavaScript, into which a test inserts its own code. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { createTestDirectory, type TempDirectory } from "./glomers.ts";

export const SHORT_ECHO = ["test", "-w", "echo", "--node-count", "2", "--time-limit", "2"];

export function writeFiles(files: Readonly<Record<string, string>>): TempDirectory {
  const directory = createTestDirectory();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory.path, name)), { recursive: true });
    writeFileSync(join(directory.path, name), text);
  }
  return directory;
}

export const REPLY = `function reply({ src, dest, body }) {
  return JSON.stringify({ src: dest, dest: src, body: { ...body, type: body.type + "_ok", in_reply_to: body.msg_id } });
}`;

/** An echo node in either module format. `onEcho` is on its second line. */
export function echoNode(setup: string, onEcho = ""): string {
  return `${setup.replaceAll("\n", " ")}
async function onEcho() { ${onEcho} }
process.stdin.on("data", async (line) => {
  const message = JSON.parse(line);
  if (message.body.type === "echo") await onEcho();
  console.log(reply(message));
});
${REPLY}`;
}
