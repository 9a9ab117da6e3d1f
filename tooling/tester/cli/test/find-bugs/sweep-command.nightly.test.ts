/** `glomers sweep` on processes in real time, and over many seeds. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { fixture, glomers, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

it("a sweep runs a program's seeds concurrently, and shrinks the first failure", async () => {
  const { path } = createDirectory();
  const program = ["-w", "unique-ids", "--bin", fixture("five-ids.sh"), "--node-counts", "1"];
  const short = ["--time-limit", "1", "--recovery", "0", "--jobs", "2"];
  const { code, out } = await glomers(path, "sweep", ...program, ...short);
  expect(code).toBe(exitCode.invalid);
  expect(out).toMatch(/^[12] seeds?: 0 valid, [12] invalid/m);
  const shrunk = /Shrunk seed \d+ in \d+ runs: 1 node, (\d+) operations,/;
  expect(out).toMatch(shrunk);
  const [, operations = ""] = shrunk.exec(out) ?? [];
  // The sixth id is the first duplicate.
  expect(Number(operations)).toBeGreaterThanOrEqual(6);
  expect(Number(operations)).toBeLessThan(30);
});

/** Echoes only if its peer answers a ping within 100 ms. */
const IMPATIENT_ECHO = `
import { createInterface } from "node:readline";
const send = (src, dest, body) => console.log(JSON.stringify({ src, dest, body }));
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  if (body.type === "init") send(dest, src, { type: "init_ok", in_reply_to: body.msg_id });
  if (body.type === "echo") send(dest, dest === "n0" ? "n1" : "n0", { type: "ping", at: Date.now(), client: src, request: body });
  if (body.type === "ping") send(dest, src, { ...body, type: "pong" });
  if (body.type !== "pong") return;
  const isLate = Date.now() - body.at > 100;
  const reply = isLate ? { type: "error", code: 13 } : { type: "echo_ok", echo: body.request.echo };
  send(dest, body.client, { ...reply, in_reply_to: body.request.msg_id });
});`;

it("a sweep spends few seeds on a deadly latency, and the same ones with any number of jobs", async () => {
  const { path } = createDirectory();
  writeFileSync(join(path, "node.mjs"), IMPATIENT_ECHO);
  const range = "--node-counts 2 --rate 5 --time-limit 2 --faults clock --latencies 0,2000 --seeds 40";
  const sweep = async (jobs: number) => {
    const { out } = await glomers(
      path,
      ...`sweep -w echo --module node.mjs ${range} --jobs ${jobs}`.split(" "),
    );
    return out.slice(out.indexOf("of the valid runs"));
  };
  const summary = await sweep(1);
  expect(summary).toMatch(/^During faults, [1-9]\d* of \d+ operations succeeded\.$/m);
  const [, runs] = /^ {2}with 2000 ms of latency: \d+ of (\d+) runs$/m.exec(summary) ?? [];
  expect(Number(runs)).toBeLessThan(12);
  expect(await sweep(2)).toBe(summary);
});
