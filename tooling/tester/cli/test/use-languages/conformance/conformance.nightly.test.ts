/** Repeats the conformance test on other versions of Node. */
import { describe, expect, test } from "vitest";
import { listDifferences } from "./compare.ts";
import { NIGHTLY_NODES } from "./nightly-nodes.ts";
import { NODE_HOSTS, runInHost } from "./run-probes.ts";

describe.each(NIGHTLY_NODES)("on %s", (node) => {
  test.each(NODE_HOSTS)("the %s host matches Node", async (host) => {
    expect(await listDifferences(node, host, (codes) => runInHost(node, host, codes))).toEqual([]);
  });
});
