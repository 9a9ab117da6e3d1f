import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const INIT = '"type":"init","node_id":"n0","node_ids":["n0"]';

/**
 * Runs a bin as the only node of a cluster, and returns the bodies of its replies.
 *
 * @param requests - the fields of each body as JSON text. Text allows numbers that JavaScript cannot
 * represent.
 */
export function converse(bin: URL, requests: readonly string[]): unknown[] {
  const lines = [INIT, ...requests].map(
    (fields, index) => `{"src":"c1","dest":"n0","body":{"msg_id":${index},${fields}}}\n`,
  );
  const output = execFileSync(process.execPath, [fileURLToPath(bin)], {
    input: lines.join(""),
    encoding: "utf8",
    stdio: "pipe",
  });
  const messages = output
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  return messages
    .filter(({ dest }) => dest === "c1")
    .map(({ body }) => body)
    .slice(1);
}
