/** The report on a node that guessed a service's request instead of looking it up with `glomers workloads`. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { glomers, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

test("a guessed request to a service leads the report of a run, and of its check", async () => {
  const { path } = createDirectory();
  const source = `let total = 0;
require("node:readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const send = (to, body) => console.log(JSON.stringify({ src: dest, dest: to, body }));
  if (body.type === "add") send("seq-kv", { type: "compare_and_swap", key: "c", from: total, to: total += body.delta });
  send(src, { type: body.type + "_ok", in_reply_to: body.msg_id, value: body.type === "read" ? total : undefined });
});`;
  writeFileSync(join(path, "node.cjs"), source);
  const args = [
    "-w",
    "g-counter",
    "--module",
    "node.cjs",
    "--time-limit",
    "2",
    "--rate",
    "20",
    "--seed",
    "1",
  ];
  const tested = await glomers(path, "test", ...args);
  const checked = await glomers(path, "check", "store/latest");
  for (const { out } of [tested, checked]) {
    expect(out).toMatch(/^INVALID .*seq-kv .*"compare_and_swap"/m);
    expect(out).toMatch(/\{"type":"cas","key":"c","from":0,"to":\d\}/);
  }
});
