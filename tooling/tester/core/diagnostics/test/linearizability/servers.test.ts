import { checkLinearizableByKey } from "@gossip-glomers/checkers";
import { parseHistory, runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { judgeAndDiagnose } from "../checkers-with-findings.ts";

const SPLIT_BRAIN = `
{:type :invoke, :process 0, :f :write, :value 7}
{:type :ok,     :process 0, :f :write, :value 7}
{:type :invoke, :process 0, :f :write, :value 8, :node :db1}
{:type :ok,     :process 0, :f :write, :value 8}
{:type :invoke, :process 1, :f :read,  :value nil}
{:type :ok,     :process 1, :f :read,  :value 7, :node "db3"}`;

test("a register without keys gets no key, and its operations name their servers", () => {
  const run = runOfHistory(parseHistory(new TextEncoder().encode(SPLIT_BRAIN)).history);
  const options = { availability: null, maelstromCompat: false, origin: "bare history" } as const;
  const [finding] = judgeAndDiagnose(run, checkLinearizableByKey, options).findings;
  expect(finding?.story).toMatchObject({
    headline: "process 1's read on db3 returned 7, which no valid order of the operations explains.",
    because: "After write(8) on db1, the state is 8.",
    quotes: [expect.stringMatching(/^The register is sequentially consistent/)],
  });
  expect(finding?.story.steps.map(({ sentence }) => sentence)).toEqual([
    "process 0 writes 7",
    "process 0 receives ok",
    "process 0 writes 8 on db1",
    "process 0 receives ok",
    "process 1 reads on db3",
    "process 1 receives 7",
  ]);
  expect(finding?.linearization?.key).toBeNull();
});
