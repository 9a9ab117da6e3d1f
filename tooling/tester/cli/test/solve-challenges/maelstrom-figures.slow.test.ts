/** Checks a passing and a failing design against Maelstrom's figures. The nightly test checks all, on five seeds. */

import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { splitShellWords } from "@gossip-glomers/engine";
import { expect, test } from "vitest";
import { createTestDirectory, glomers } from "../utils/glomers.ts";
import { DESIGNS, expectMaelstromFigures, measure, selectProgram } from "../utils/maelstrom-figures.ts";

const TREE = "node.mjs tree 5 120";
const HUB = "hub.mjs --delay 200";

const OFFICIAL_TEST = "test -w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100";

async function print(command: string, program: string): Promise<string> {
  const args = [...command.split(" "), "--seed", "1", ...selectProgram(program)];
  const { out } = await glomers(createTestDirectory().path, ...args);
  return out.replaceAll("\n", " ");
}

test.each(DESIGNS.filter(({ program }) => [HUB, ...includeIfNightly(TREE)].includes(program)))(
  "$program gets Maelstrom's figures and verdict",
  (design) => expectMaelstromFigures(design, [1]),
);

test("the printed command repeats the figures", { tags: "nightly" }, async () => {
  const { measures, again } = await measure(HUB, "3d", 1);
  const words = splitShellWords(again);
  const args = words.slice(words.indexOf("test") + 1);
  const { out } = await glomers(createTestDirectory().path, "test", "--json", ...args);
  expect(JSON.parse(out).tests[0].measures).toMatchObject({
    "msgs/op": measures["msgs/op"],
    "median latency": measures["median latency"],
    "max latency": measures["max latency"],
  });
});

test.each([["hub.mjs --delay 450", false], ...includeIfNightly(["hub.mjs --delay 100", true])])(
  "only a pass with room to spare is said to count: %s",
  async (program, hasRoom) => {
    const out = await print("challenges 3d --maelstrom-compat", program);
    expect(out).toContain("1 part passed");
    expect(out.includes("This pass counts")).toBe(hasRoom);
    expect(out.includes("Maelstrom may decide otherwise")).toBe(!hasRoom);
  },
);

test("`test` finds the missed limit that timers in step would hide", { tags: "nightly" }, async () => {
  expect(await print(OFFICIAL_TEST, "node.mjs tree 24 300")).toContain("3d: not met");
});
