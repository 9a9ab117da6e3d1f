/** Runs the compliance suite against both hosts, and against `ProcessHost` with nodes in two languages. */
import { fileURLToPath } from "node:url";
import { describe } from "vitest";
import { InProcessHost, Random, VirtualClock } from "../src/index.ts";
import { ProcessHost, WallClock } from "../src/node.ts";
import { setUpPuppet } from "./fixtures/puppet-server.ts";
import { describeHost } from "./host-compliance.ts";
import { HostHarness } from "./host-harness.ts";

const fixture = (name: string): string => fileURLToPath(new URL(`fixtures/${name}`, import.meta.url));

describeHost("InProcessHost on a VirtualClock", ({ muteOnFault }) => {
  const clock = new VirtualClock();
  return new HostHarness(
    clock,
    new InProcessHost({ setup: setUpPuppet, clock, random: Random.fromSeed(1), muteOnFault }),
  );
});

describeHost("InProcessHost on a WallClock", ({ muteOnFault }) => {
  const clock = new WallClock();
  return new HostHarness(
    clock,
    new InProcessHost({ setup: setUpPuppet, clock, random: Random.fromSeed(1), muteOnFault }),
  );
});

describe.each([
  ["Node", "puppet-node.mjs"],
  ["Python", "puppet_node.py"],
])("in %s", (_, script) => {
  describeHost("ProcessHost", ({ muteOnFault }) => {
    const clock = new WallClock();
    return new HostHarness(clock, new ProcessHost({ clock, bin: fixture(script), muteOnFault }));
  });
});
