/** Echo nodes for Deno and Bun. */
import { REPLY } from "./javascript-programs.ts";

/** `onEcho` is on the second line. */
function createNode(setup: string, onEcho: string, loop: string): string {
  return `${setup}
async function onEcho() { ${onEcho} }
${REPLY}
const encode = (text) => new TextEncoder().encode(text);
let rest = "";
function split(bytes) {
  const lines = (rest + new TextDecoder().decode(bytes)).split("\\n");
  rest = lines.pop();
  return lines;
}
async function answer(line) {
  const message = JSON.parse(line);
  if (message.body.type === "echo") await onEcho();
  return reply(message) + "\\n";
}
${loop}`;
}

const DENO_LOOP = `for await (const chunk of Deno.stdin.readable)
  for (const line of split(chunk)) await Deno.stdout.write(encode(await answer(line)));`;

const BUN_LOOP = "for await (const line of console) if (line) console.write(await answer(line));";

export function denoNode(setup = "", onEcho = ""): string {
  return createNode(setup, onEcho, DENO_LOOP);
}

export function bunNode(setup = "", onEcho = ""): string {
  return createNode(setup, onEcho, BUN_LOOP);
}

/** Together they use each stand-in for the standard streams. */
export const NODES: readonly (readonly [streams: string, code: string])[] = [
  ["Deno.stdin.readable and Deno.stdout.write", denoNode()],
  [
    "Deno.stdin.read and Deno.stdout.writable",
    createNode(
      "const buffer = new Uint8Array(16), writer = Deno.stdout.writable.getWriter();",
      "",
      `for (let size; (size = await Deno.stdin.read(buffer)) !== null; )
        for (const line of split(buffer.subarray(0, size))) await writer.write(encode(await answer(line)));`,
    ),
  ],
  [
    "Deno.stdin.readSync and Deno.stdout.writeSync",
    createNode(
      "const buffer = new Uint8Array(1024);",
      "",
      `for (let size; (size = Deno.stdin.readSync(buffer)) !== null; )
        for (const line of split(buffer.subarray(0, size))) Deno.stdout.writeSync(encode(await answer(line)));`,
    ),
  ],
  ["Bun's console", bunNode()],
  [
    "Bun.stdin.stream and Bun.stdout.writer",
    createNode(
      "const writer = Bun.stdout.writer();",
      "writer.flush();",
      `for await (const chunk of Bun.stdin.stream())
        for (const line of split(chunk)) writer.write(await answer(line));`,
    ),
  ],
  [
    'the module "bun"',
    createNode(
      'import bun, { sleep, stdin, stdout } from "bun";',
      "await sleep(1);",
      `for await (const chunk of stdin.stream())
        for (const line of split(chunk)) await bun.write(stdout, await answer(line));`,
    ),
  ],
];
