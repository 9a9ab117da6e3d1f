import { type Finding, plainFinding, type StoryStep } from "@gossip-glomers/diagnostics";
import { expect, it } from "vitest";
import type { PageData } from "../../page-data.ts";
import { ANY_PHRASE } from "../../phrase.fixture.ts";
import { listCases } from "./cases.ts";

const NODES = ["n0", "n1", "n2", "n3", "n4"];

/** Returns the sentence of a step that kills n0, in a run where these nodes were killed at the same time. */
function describeKill(killed: readonly string[]): string | undefined {
  const step: StoryStep = {
    role: "killed",
    sentence: "n0 is killed",
    phrase: ANY_PHRASE,
    at: 5,
    node: "n0",
    operation: 1,
  };
  const plain = plainFinding("lost-element", "error", { headline: ANY_PHRASE });
  const finding: Finding = { ...plain, story: { ...plain.story, steps: [step] } };
  const laterKill = { node: "n9", at: 6 };
  const data: PageData = {
    workload: "broadcast",
    nodes: NODES,
    settings: "",
    seed: null,
    valid: false,
    summary: {
      outcome: "invalid",
      part: null,
      headline: "",
      because: "",
      leadsWithFinding: true,
      maelstrom: null,
    },
    findings: [finding],
    partitions: [],
    kills: [...killed.map((node) => ({ node, at: step.at })), laterKill],
    figureTables: [],
    uncountedOperations: [],
    logs: [],
    replay: null,
    debug: null,
  };
  return listCases(data, null)[0]?.steps[0]?.sentence;
}

it("names all nodes that were killed at the same time", () => {
  expect(describeKill(["n0"])).toBe("n0 is killed");
  expect(describeKill(["n0", "n3"])).toBe("n0 and n3 are killed");
  expect(describeKill(["n0", "n1", "n2", "n3"])).toBe("4 nodes are killed");
  expect(describeKill(NODES)).toBe("all 5 nodes are killed");
});
