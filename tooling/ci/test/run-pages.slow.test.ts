import { expect, test } from "vitest";
import { checkPage, createReadersProject } from "./run-pages.ts";

const project = createReadersProject();

test("a wrong example fails, although its page shows no output", async () => {
  const text = [
    "```ts",
    "// server.ts",
    'import { echo, type Node } from "@gossip-glomers/protocol";',
    'export const server = (node: Node) => node.serve(echo, { echo: () => ({ echo: "WRONG" }) });',
    "```",
    "```sh",
    "glomers test -w echo --module server.ts",
    "```",
  ].join("\n");
  const problems = await checkPage({ path: "wrong.md", text }, project);
  expect(problems).toEqual([expect.stringContaining('exited with 1, but its label is "sh"')]);
});
