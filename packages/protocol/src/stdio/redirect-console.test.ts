import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";

const INIT = { src: "c0", dest: "n0", body: { type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0"] } };
const ECHO = { src: "c1", dest: "n0", body: { type: "echo", msg_id: 1, echo: "hi" } };

function runProgram(program: string) {
  const input = `${JSON.stringify(INIT)}\n${JSON.stringify(ECHO)}\n`;
  const options = { cwd: import.meta.dirname, input, encoding: "utf8" } as const;
  const { stdout, stderr } = spawnSync(process.execPath, ["--input-type=module", "--eval", program], options);
  return { sent: parseLines(stdout), logged: parseLines(stderr) };
}

function parseLines(text: string): readonly unknown[] {
  return text
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
}

test("the console logs a received message, and sends a forwarded one or the node's own", () => {
  const { sent, logged } = runProgram(`import { echo } from "@gossip-glomers/protocol";
    import { runServer } from "@gossip-glomers/protocol/stdio";
    runServer((node) => node.on(echo.echo, (request, { message }) => {
      for (const change of [{}, { dest: "n1" }, { src: "n0" }]) console.log("%j", { ...message, ...change });
      return request;
    }));`);
  expect(logged).toEqual([ECHO]);
  expect(sent).toContainEqual({ ...ECHO, dest: "n1" });
  expect(sent).toContainEqual({ ...ECHO, src: "n0" });
});

test("a program without runNode can both log requests and reply with the console", () => {
  const { sent, logged } = runProgram(`import "@gossip-glomers/protocol/console-to-stderr";
    import { createInterface } from "node:readline";
    for await (const line of createInterface(process.stdin)) {
      console.log(line);
      const { src, dest, body } = JSON.parse(line);
      console.log("%j", { src: dest, dest: src, body: { type: body.type + "_ok" } });
    }`);
  expect(logged).toEqual([INIT, ECHO]);
  expect(sent).toMatchObject([{ dest: "c0" }, { dest: "c1" }]);
});

test("the console logs a message that the node has sent to itself through the library", () => {
  const note = { src: "n0", dest: "n0", body: { type: "note" } };
  const { logged } = runProgram(`import { echo, message } from "@gossip-glomers/protocol";
    import { runServer } from "@gossip-glomers/protocol/stdio";
    runServer((node) => node.on(echo.echo, (request) => {
      node.send(node.id, message("note"), {});
      console.log("%j", ${JSON.stringify(note)});
      return request;
    }));`);
  expect(logged).toEqual([note]);
});
