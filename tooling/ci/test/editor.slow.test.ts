/** Queries TypeScript's language server like an editor that has only one file open. */
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { listPackages, listSolutions } from "@gossip-glomers/release/published";
import { root } from "@gossip-glomers/site/documents";
import { expect, onTestFinished, test } from "vitest";
import { createMessageConnection } from "vscode-jsonrpc/node";

/** Returns the files that the server names for the first occurrence of a word, as paths from the root. */
async function locate(method: "definition" | "references", file: string, word: string): Promise<string[]> {
  const server = spawn(join(root, "node_modules/.bin/tsc"), ["--lsp", "--stdio"], { cwd: root });
  const connection = createMessageConnection(server.stdout, server.stdin);
  onTestFinished(() => {
    connection.dispose();
    server.kill();
  });
  connection.onRequest(() => null);
  connection.listen();
  const rootUri = pathToFileURL(root).href;
  await connection.sendRequest("initialize", { processId: process.pid, rootUri, capabilities: {} });
  await connection.sendNotification("initialized", {});

  const text = readFileSync(join(root, file), "utf8");
  const textDocument = { uri: `${rootUri}/${file}`, languageId: "typescript", version: 1, text };
  await connection.sendNotification("textDocument/didOpen", { textDocument });
  const linesBefore = text.slice(0, text.indexOf(word)).split("\n");
  const position = { line: linesBefore.length - 1, character: linesBefore.at(-1)?.length };
  const request = { textDocument, position, context: { includeDeclaration: false } };
  const locations = await connection.sendRequest<{ uri: string }[]>(`textDocument/${method}`, request);
  return locations.map(({ uri }) => relative(root, fileURLToPath(uri)));
}

test("a definition leads from a solution to the library's source", async () => {
  const files = await locate("definition", "packages/echo/src/server.ts", "serve(echo");
  expect(files).toEqual(["packages/protocol/src/node/node.ts"]);
});

test("the references to the library's Node include every solution, and the tooling", {
  tags: "nightly",
}, async () => {
  const files = await locate("references", "packages/protocol/src/node/node.ts", "Node {");
  const folders = listPackages(root)
    .map(({ path }) => path)
    .filter((path) => files.some((file) => file.startsWith(`${path}/`)));
  const solutions = listSolutions(root).map(({ path }) => path);
  expect(folders).toEqual(expect.arrayContaining([...solutions, "tooling/tester/core/engine"]));
});
