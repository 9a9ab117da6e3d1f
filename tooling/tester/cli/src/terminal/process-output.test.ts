import { WriteStream } from "node:tty";
import { afterEach, expect, test, vi } from "vitest";
import { createProcessOutput } from "./process-output.ts";

afterEach(() => vi.unstubAllEnvs());

function createTerminal(written: string[]): WriteStream {
  const write = (text: unknown): boolean => written.push(String(text)) > 0;
  return Object.assign(Object.create(WriteStream.prototype), { write });
}

test.each([
  ["xterm", true],
  ["dumb", false],
])("with TERM=%s, the output contains cursor codes: %s", (term, hasCodes) => {
  vi.stubEnv("TERM", term);
  const written: string[] = [];
  const output = createProcessOutput(createTerminal(written), createTerminal(written));
  output.status("running");
  output.clearScreen();
  output.print("done");
  expect(written.join("")).toContain("done\n");
  expect(written.join("").includes("\u001b")).toBe(hasCodes);
});
