/** The checkers with their findings attached, so that a test gets verdict and explanation in one call. */
import * as checkers from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/trace";
import type { Finding } from "../src/finding/finding.ts";
import { diagnose, type Results } from "../src/results/diagnose.ts";
import { explainVerdict } from "../src/results/explain.ts";

type ExplainedChecker<Rest extends readonly unknown[], Verdict> = (
  run: Run,
  ...rest: Rest
) => Verdict & { readonly findings: readonly Finding[] };

function withFindings<Rest extends readonly unknown[], Verdict extends checkers.PartVerdict>(
  check: (run: Run, ...rest: Rest) => Verdict,
): ExplainedChecker<Rest, Verdict> {
  return (run, ...rest) => {
    const verdict = check(run, ...rest);
    return { ...verdict, findings: explainVerdict(run, verdict) };
  };
}

export const checkAvailability = withFindings(checkers.checkAvailability);
export const checkCounter = withFindings(checkers.checkCounter);
export const checkEcho = withFindings(checkers.checkEcho);
export const checkExceptions = withFindings(checkers.checkExceptions);
export const checkKafka = withFindings(checkers.checkKafka);
export const checkLinearizableByKey = withFindings(checkers.checkLinearizableByKey);
export const checkListAppend = withFindings(checkers.checkListAppend);
export const checkNodeFaults = withFindings(checkers.checkNodeFaults);
export const checkRwRegister = withFindings(checkers.checkRwRegister);
export const checkSetFull = withFindings(checkers.checkSetFull);
export const checkStats = withFindings(checkers.checkStats);
export const checkUniqueIds = withFindings(checkers.checkUniqueIds);

/** All checkers and all findings, as the engine composes them. */
export function judgeAndDiagnose(
  run: Run,
  checker: checkers.Checker,
  options: checkers.JudgeOptions,
): Results {
  return diagnose(run, checkers.judge(run, checker, options), options);
}
