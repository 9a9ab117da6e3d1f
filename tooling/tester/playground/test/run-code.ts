/**
 * Runs a node's source through the playground's compiler and loader, in this process. It needs neither a browser nor
 * the globals of the lessons, so the tests of another package can call it.
 */

import { createStoppedRun, type RunResponse } from "@gossip-glomers/report/play";
import { compile } from "../src/editor/compile.ts";
import type { SimulateRequest } from "../src/worker/messages.ts";
import { simulate } from "../src/worker/simulate.ts";

export type Simulate = (request: SimulateRequest) => Promise<RunResponse>;

const simulateHere: Simulate = (request) =>
  new Promise((resolve, reject) => void simulate(request, resolve).then(resolve, reject));

/**
 * A finished run stores its verdict in `data.valid`, and its events and logs in `trace`. The marked line is
 * in `error`, or else in `blame`. If the playground rejects the code, the result is a stopped run.
 *
 * @param options - arguments of `glomers test`, without `--module` and `--seed`
 */
export async function runCode(
  source: string,
  options: string,
  seed: number,
  run: Simulate = simulateHere,
): Promise<RunResponse> {
  const compiled = compile(source);
  if (!compiled.ok) return createStoppedRun(compiled.error, "", compiled.line);
  const lesson = { isStarterCode: false, challengeId: null, baseline: null, isGrading: false };
  return run({ kind: "simulate", code: compiled.code, options, seed, ...lesson });
}
