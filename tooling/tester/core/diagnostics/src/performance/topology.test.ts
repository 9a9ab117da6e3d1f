import { NS_PER_MS, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { render } from "../wording/render.ts";
import { explainTopology } from "./topology.ts";

const FOLLOWED =
  "Messages went only along the links of the suggested topology, which nodes are free to ignore.";

/** The topology is a line of four nodes. Two messages take 100 and 150 ms, and the second goes to `dest`. */
function explain(dest: string, limitMs: number): string {
  const run = new RunBuilder();
  const topology = { n0: ["n1"], n1: ["n0", "n2"], n2: ["n1", "n3"], n3: ["n2"] };
  run.send("c0", "n0", { type: "topology", topology });
  const first = run.sendInFlight("n0", "n1", { type: "gossip" });
  const second = run.sendInFlight("n1", dest, { type: "gossip" });
  run.wait(100).deliver(first);
  run.wait(50).deliver(second);
  return render(explainTopology(runOfEvents(run.events), limitMs * NS_PER_MS));
}

test("compares the diameter, at the speed of the fastest hop, with the limit", () => {
  expect(explain("n2", 250)).toBe(
    `${FOLLOWED} The topology's farthest nodes are 3 hops apart. At 100 ms per hop, that takes 300 ms, above the limit of 250 ms.`,
  );
});

test("does not blame a diameter that the limit allows", () => {
  expect(explain("n2", 300)).toBe(FOLLOWED);
});

test.each(["n3", "lin-kv"])("says nothing if a message left the topology for %s", (dest) => {
  expect(explain(dest, 250)).toBe("");
});
