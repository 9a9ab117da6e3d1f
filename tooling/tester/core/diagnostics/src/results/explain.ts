/** Routes each checker's analysis to the code that explains it. */
import type { MalformedOperationError, PartVerdict } from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/trace";
import { explainAvailability } from "../availability/findings.ts";
import { buildFindings } from "../cases/build-findings.ts";
import { explainConcurrencyFaults } from "../concurrency/findings.ts";
import { explainCounter } from "../counter/findings.ts";
import { explainEcho } from "../echo/findings.ts";
import { explainFinalPhase } from "../final-phase/findings.ts";
import type { Finding } from "../finding/finding.ts";
import { explainKafka } from "../kafka/findings.ts";
import { explainLinearizability } from "../linearizability/findings.ts";
import { explainModelError, explainSpecification } from "../model/findings.ts";
import { explainNodeFaults } from "../node-faults/findings.ts";
import { explainQueue } from "../queue/findings.ts";
import { explainSet } from "../set-full/findings.ts";
import { explainStats } from "../stats/findings.ts";
import { explainTransactions } from "../transactions/findings.ts";
import { explainUncheckable } from "../transactions/uncheckable.ts";
import { explainUniqueIds } from "../unique-ids/findings.ts";
import { capitalize } from "../wording/english.ts";
import { phrase } from "../wording/phrase.ts";
import { explainExceptions } from "./explain-exceptions.ts";

/** Returns the findings for one checker's verdict. */
export function explainVerdict(
  run: Run,
  { valid, analysis, result }: PartVerdict,
  isCutShort = false,
): readonly Finding[] {
  if (analysis === null) return [];
  switch (analysis.kind) {
    case "availability":
      return valid === true ? [] : explainAvailability(run, analysis);
    case "counter":
      return explainCounter(run, analysis);
    case "echo":
      return explainEcho(run, analysis);
    case "exceptions":
      return explainExceptions(run, analysis);
    case "final-phase":
      return explainFinalPhase(run, analysis);
    case "kafka":
      return explainKafka(analysis);
    case "linearizability":
      return explainLinearizability(run, analysis);
    case "malformed-operation":
      return explainMalformedOperation(run, analysis.error);
    case "mistakes":
      // diagnose.ts reports these problems from the trace, together with similar ones that are only warnings.
      return [];
    case "model-error":
      return explainModelError(run, analysis.error);
    case "node-faults":
      return [...explainConcurrencyFaults(run, analysis), ...explainNodeFaults(run, analysis)];
    case "queue":
      return explainQueue(run, analysis);
    case "set-full":
      return explainSet(run, analysis, isCutShort);
    case "specification":
      return explainSpecification(run, analysis);
    case "stats":
      // The finding may be only a warning. For example, a history without a trace stays valid even if one
      // operation type never succeeded.
      return explainStats(
        run,
        analysis,
        valid === false ? "error" : "warning",
        result["served-only-at-end?"] === true,
      );
    case "transactions":
      return explainTransactions(run, analysis, valid);
    case "uncheckable":
      return explainUncheckable(run, analysis.reason);
    case "unique-ids":
      return explainUniqueIds(run, analysis, valid);
  }
}

export function explainMalformedOperation(
  run: Run,
  { operation, message }: MalformedOperationError,
): readonly Finding[] {
  const malformed = {
    headline: phrase("malformed-operation", { text: capitalize(message) }),
    operations: [operation.index],
  };
  return buildFindings(run, "malformed-operation", "error", [malformed]);
}
