/** The simulator passes text to our library instead of bytes. A node that also uses stdin must not be able to tell. */
import { join } from "node:path";
import { test } from "vitest";
import { simulate } from "../../src/simulate/simulate.ts";
import { createLibraryProject, writeEchoServer } from "../utils/simulate-projects.ts";

async function checkEchoServer(preamble: string, statements: string): Promise<void> {
  const source = writeEchoServer(statements, `import "node:fs";\n${preamble}`);
  const path = join(createLibraryProject({ "server.js": source }), "server.js");
  await simulate(path, { workload: "echo", nodes: 1, seeds: 1, timeLimit: 5, options: "--concurrency 4" });
}

test("another listener on stdin receives buffers", async () => {
  await checkEchoServer(
    "const chunks = [];",
    `process.stdin.once("data", (chunk) => chunks.push(chunk));
    if (!chunks.every(Buffer.isBuffer)) request.echo = "not a buffer";`,
  );
});

test("no request arrives while stdin is paused", async () => {
  await checkEchoServer(
    "let count = 0;",
    `if (process.stdin.isPaused()) request.echo = "paused";
    if (++count === 1) {
      process.stdin.pause();
      setTimeout(() => process.stdin.resume(), 2000);
    }`,
  );
});
