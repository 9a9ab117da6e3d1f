/** The files of nodes in virtual time. */
import { phrase } from "@gossip-glomers/diagnostics";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { fixture, glomers, useTempDirectories } from "../utils/glomers.ts";
import { toPattern } from "../utils/wording.ts";

const createDirectory = useTempDirectories();

const DURABLE_STORE = ["-w", "lin-kv", "--module", fixture("durable-lin-kv.mjs")];

test("a store that saves before it replies is linearizable under kills", async () => {
  const args = ["--node-counts", "1", "--faults", "kill", "--seeds", "5", "--json"];
  const { code, out } = await glomers(createDirectory().path, "sweep", ...DURABLE_STORE, ...args);
  expect(JSON.parse(out).tests).toMatchObject([{ name: expect.stringMatching(/\b5\b/), verdict: "passed" }]);
  expect(code).toBe(exitCode.valid);
});

test("a store that replies first is shown its write, the kill and the read, and its log is kept", async () => {
  const directory = createDirectory();
  const script = ["0s n0 write [1 4]", "1s n0 write [1 5]", "1.2-1.5s kill n0", "2s n0 read [1 nil]"];
  const args = ["--node-count", "1", ...script.flatMap((line) => ["--at", line]), "--", "reply-first"];
  const { code, out } = await glomers(directory.path, "test", ...DURABLE_STORE, ...args);
  expect(code).toBe(exitCode.invalid);
  const write = phrase("request-write", { key: "1", value: "5", isThirdPerson: false });
  const read = phrase("step-replies", { node: "n0", reply: phrase("reply-value", { value: "4" }) });
  expect(out).toMatch(toPattern(write, phrase("step-killed", { node: "n0" }), read));
  expect(directory.readCurrentRun("data/n0/log")).toBe("[1,4]\n");
});
