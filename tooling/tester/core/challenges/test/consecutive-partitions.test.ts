/** An extra test excuses lost availability only when it comes from timeouts that span several partitions. */

import { inVirtualTime, parseTestArguments, runAndJudge } from "@gossip-glomers/engine";
import { type Node, RpcError, uniqueIds } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { judgeExtraTest } from "../src/judge-extra-test.ts";

/** The nodes below misbehave for good, so the final phase would fail them all. */
const OPTIONS =
  "-w unique-ids --module any --node-count 3 --time-limit 3 --availability total --no-final-phase";
const REQUESTS = ["0.5s n0 generate", "1.5s n1 generate", "1.5s n2 generate"];
const TWO_CUTS = ["0-1s cut n0", "1-3s cut n1"];
const UNAVAILABLE = 11;

type Reply = { readonly id: string };

const hang = (): Promise<Reply> => new Promise(() => {});
const reply = async (): Promise<Reply> => ({ id: "n1" });
const repeatId = async (): Promise<Reply> => ({ id: "n2" });
const refuse = (): Promise<Reply> => Promise.reject(new RpcError(UNAVAILABLE, "busy"));

test.each([
  ["passed", "the only timeout spans two partitions", TWO_CUTS, reply],
  ["failed", "the timeout spans one partition of several links", ["0-3s cut n0->n1 n1->n2 n2->n0"], reply],
  ["failed", "another timeout spans one partition", TWO_CUTS, hang],
  ["failed", "another request gets an error", TWO_CUTS, refuse],
  ["failed", "an id is repeated", TWO_CUTS, repeatId],
])("an extra test without total availability has %s if %s", async (verdict, _, cuts, generateAtN1) => {
  function server(node: Node): void {
    node.serve(uniqueIds, {
      generate() {
        if (node.id === "n0") return hang();
        return node.id === "n1" ? generateAtN1() : { id: "n2" };
      },
    });
  }
  const script = [...cuts, ...REQUESTS].flatMap((line) => ["--at", line]);
  const options = parseTestArguments([...OPTIONS.split(" "), ...script]);
  const outcome = await runAndJudge({ options, seed: 1, environment: inVirtualTime(server) });

  expect(outcome).toHaveProperty(["judged", "results", "availability", "valid?"], false);
  expect(judgeExtraTest(outcome, options)).toBe(verdict);
});
