/** Every host must behave as the Node that runs these tests does, or refuse the call by name. */
import { expect, test } from "vitest";
import { listDifferences } from "./compare.ts";
import { NODE_HOSTS, runInHost } from "./run-probes.ts";

const NODE = process.execPath;

test.each(NODE_HOSTS)("the %s host matches Node", async (host) => {
  expect(await listDifferences(NODE, host, (codes) => runInHost(NODE, host, codes))).toEqual([]);
});
