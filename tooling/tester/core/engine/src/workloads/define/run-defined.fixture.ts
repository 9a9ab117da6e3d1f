/** Runs a defined workload against a node in virtual time, for tests. */
import { message, type Node, RpcError } from "@gossip-glomers/protocol";
import { parseTestArguments } from "../../options/command-line.ts";
import { inVirtualTime } from "../../run/environment.ts";
import type { RunResult } from "../../run/outcome.ts";
import { runAndJudge } from "../../run/run-and-judge.ts";
import type { Workload } from "../workload.ts";
import type { Json } from "./api.ts";

export type Body = { readonly [field: string]: Json };

/** A node's handlers by request type. Each returns the fields of the reply, or an error code. */
export type Handlers = { readonly [type: string]: (request: Body) => Body | number | Promise<never> };

const DEFAULT_ARGUMENTS = "-w ./file.ts --module node --node-count 1 --rate 20 --time-limit 3 --recovery 1";

/** @param createHandlers - is called once per node, so each node has a state of its own */
export async function runDefined(
  workload: Workload,
  createHandlers: () => Handlers,
  args: readonly string[] = [],
  seed = 1,
): Promise<RunResult> {
  const server = (node: Node): void => {
    for (const [type, handle] of Object.entries(createHandlers())) {
      node.on(message<Body, Body>(type), (request) => {
        const result = handle(request);
        if (typeof result === "number") throw new RpcError(result);
        return result;
      });
    }
  };
  const options = parseTestArguments([...DEFAULT_ARGUMENTS.split(" "), ...args], [], undefined, workload);
  const outcome = await runAndJudge({ options, workload, seed, environment: inVirtualTime(server) });
  if (outcome.kind === "crashed") throw new Error(outcome.reason);
  return outcome.judged;
}
