import { broadcast, type Node } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { parseTestArguments } from "../options/command-line.ts";
import { inVirtualTime } from "./environment.ts";
import { runAndJudge } from "./run-and-judge.ts";

const ARGUMENTS = "-w broadcast --node-count 3 --time-limit 3 --rate 20 --module any";

/** Runs nodes that never send each other a message, and keep their values in the array that they are given. */
function runSilentNodes(valuesForNode: () => number[]) {
  const server = (node: Node): void => {
    const messages = valuesForNode();
    node.serve(broadcast, {
      topology: () => ({}),
      broadcast: ({ message }) => {
        messages.push(Number(message));
        return {};
      },
      read: () => ({ messages }),
    });
  };
  const options = parseTestArguments(ARGUMENTS.split(" "));
  return runAndJudge({ options, seed: 1, environment: inVirtualTime(server), mayShareState: true });
}

test("a run whose nodes share a variable crashes, though its history is valid", async () => {
  const shared: number[] = [];
  expect(await runSilentNodes(() => shared)).toMatchObject({
    kind: "crashed",
    reason: expect.stringContaining("but no node had sent it a message yet. Keep all state inside `server`"),
  });
});

test("a run whose nodes keep their own state gets a verdict", async () => {
  expect(await runSilentNodes(() => [])).toMatchObject({ kind: "judged", judged: { valid: false } });
});

test("a node that returns values which no client sent is not said to share them", async () => {
  const outcome = await runSilentNodes(() => Array.from({ length: 300 }, (_, value) => value));
  expect(outcome).toMatchObject({ kind: "judged", judged: { valid: false } });
});
