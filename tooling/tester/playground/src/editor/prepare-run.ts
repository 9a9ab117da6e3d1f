import { createStoppedRun, type StoppedRun } from "@gossip-glomers/report/play";
import { type BaselineNode, findBaselineNode } from "../lessons/baseline.ts";
import { isStarterCode } from "../lessons/sources.ts";
import { getStep } from "../lessons/steps.ts";
import type { SimulateRequest } from "../worker/messages.ts";
import type { Workspace } from "../workspace/workspace.ts";
import { type CompileResult, compile } from "./compile.ts";

/** Caches the last compilation, because most changes affect only the partition, the seed or an option. */
let cache: { readonly source: string; readonly result: CompileResult } | null = null;

/** Compiles a workspace into a request for the worker. A syntax error gives a stopped run instead. */
export function prepareRun(workspace: Workspace): SimulateRequest | StoppedRun {
  const { step, code, options, seed } = workspace;
  if (cache?.source !== code) cache = { source: code, result: compile(code) };
  const { result } = cache;
  if (!result.ok) {
    return createStoppedRun(result.error, `The error is on line ${result.line}.`, result.line);
  }
  return {
    kind: "simulate",
    code: result.code,
    isStarterCode: isStarterCode(getStep(step), code),
    options,
    seed,
    challengeId: step,
    baseline: compileBaseline(workspace),
    isGrading: false,
  };
}

function compileBaseline(workspace: Workspace): BaselineNode | null {
  const baseline = findBaselineNode(workspace);
  if (baseline === null) return null;
  const result = compile(baseline.code);
  return result.ok ? { ...baseline, code: result.code } : null;
}
