/** A run that leaves nothing to check neither passes nor fails a sweep. */
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomers } from "../utils/glomers.ts";
import { createLibraryProject } from "../utils/simulate-projects.ts";

const SET = `import { broadcast } from "@gossip-glomers/protocol";
export function server(node) {
  const messages = [];
  node.serve(broadcast, {
    topology() {},
    broadcast: ({ message }) => void messages.push(message),
    read: () => ({ messages }),
  });
}`;

const SWEEP = "sweep -w broadcast --module set.js --node-counts 1 --faults none --time-limit 1 --seeds 8";

async function sweep(rate: string) {
  return glomers(createLibraryProject({ "set.js": SET }), ...SWEEP.split(" "), "--rate", rate);
}

test("a sweep passes if only some runs are empty, and does not count those as valid", async () => {
  const { code, out } = await sweep("1");
  expect(code).toBe(exitCode.valid);
  expect(out).toMatch(/[1-7] valid, 0 invalid, 0 unknown, [1-7] unavailable/);
});

test("a sweep has no verdict if every run is empty", async () => {
  const { code, out } = await sweep("0");
  expect(code).toBe(exitCode.unknown);
  expect(out).toContain("0 valid, 0 invalid, 8 unknown.");
});

test("a sweep fails if a run misses --availability, even if one type of request never succeeds", async () => {
  const refusing = SET.replace("void messages.push(message)", '{ throw new RpcError(11, "no"); }').replace(
    "{ broadcast }",
    "{ broadcast, RpcError }",
  );
  const flags = "--rate 10 --availability total --no-final-phase --budget 0";
  const project = createLibraryProject({ "set.js": refusing });
  const { code, out } = await glomers(project, ...`${SWEEP} ${flags}`.split(" "));
  expect(code).toBe(exitCode.invalid);
  expect(out).not.toMatch(/\d unavailable/);
});
