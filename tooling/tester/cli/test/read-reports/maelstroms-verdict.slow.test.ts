/**
 * Maelstrom mutes a node after a late reply. The report may therefore claim that Maelstrom accepts the run
 * only after a repeat confirms it.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { phrase, render } from "@gossip-glomers/diagnostics";
import { afterAll, expect, test } from "vitest";
import { createTempDirectory, glomers } from "../utils/glomers.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

const NOTE = render(phrase("maelstrom-verdict", { verdict: "accepts", isOriginalOnly: false }));

/** An echo node that answers the given number of requests promptly, and the next one too late. */
function createNode(promptCount: number): string {
  return `
    import { createInterface } from "node:readline";
    let count = 0;
    createInterface({ input: process.stdin }).on("line", (line) => {
      const { src, dest, body } = JSON.parse(line);
      const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, echo: body.echo };
      const send = () => console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
      if (body.type === "init" || count++ < ${promptCount}) send();
      else setTimeout(send, count === ${promptCount + 1} ? 5500 : 1000);
    });`;
}

test.each([
  { promptCount: 3, isAccepted: true },
  // No echo has succeeded when the node is muted, and Maelstrom requires one.
  { promptCount: 0, isAccepted: false },
])(
  "the note agrees with --maelstrom-compat after $promptCount prompt replies",
  async ({ promptCount, isAccepted }) => {
    const file = `late-${promptCount}.mjs`;
    writeFileSync(join(directory.path, file), createNode(promptCount));
    const args = `test -w echo --module ${file} --node-count 1 --time-limit 10 --seed 1`.split(" ");
    const { code, out } = await glomers(directory.path, ...args);
    expect(code).toBe(1);
    expect(out.replace(/\s+/g, " ").includes(NOTE)).toBe(isAccepted);
    const checked = await glomers(directory.path, "check", "store/latest", "--json");
    expect(checked.out.includes("stricter-than-maelstrom")).toBe(isAccepted);
    expect((await glomers(directory.path, ...args, "--maelstrom-compat")).code).toBe(isAccepted ? 0 : 1);
  },
);
