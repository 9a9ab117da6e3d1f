/**
 * Selects a workload's checker from the options of `glomers check`. Jepsen tests select their checker in
 * code, so a history records neither that choice nor a bank's total. If the options do not supply a setting,
 * we assume a value and report the assumption.
 */
import {
  type Checker,
  checkDelivery,
  checkEmptyDequeues,
  DELIVERY_GUARANTEES,
  isEmptyDequeue,
  type PartVerdict,
} from "@gossip-glomers/checkers";
import { type PlainContent, phrase } from "@gossip-glomers/diagnostics";
import { keyword, type Operation, type StoredRun } from "@gossip-glomers/trace";
import bank, { defineBank } from "../workloads/examples/bank.ts";
import queue from "../workloads/examples/queue.ts";
import type { Workload } from "../workloads/workload.ts";
import { inferTotal } from "./bank-total.ts";
import type { CheckSettings } from "./check-settings.ts";
import { isLinearizable } from "./inapplicable-options.ts";

export interface ConfiguredWorkload {
  readonly workload: Workload;
  readonly assumed: readonly PlainContent[];
}

export function configureWorkload(
  run: StoredRun,
  workload: Workload,
  settings: CheckSettings,
): ConfiguredWorkload {
  const { consistencyModels, total } = settings;
  if (workload === bank) return configureBank(run, total);
  if (workload === queue) return configureQueue(run, consistencyModels);
  return { workload, assumed: [] };
}

function configureBank({ trace, history }: StoredRun, total: number | null): ConfiguredWorkload {
  if (total !== null) return { workload: defineBank(total), assumed: [] };
  // Infer the total only if there is no trace. Our own runs have a trace, and always use the bank example's
  // total.
  const inferred = trace === null ? inferTotal(history) : null;
  if (inferred === null) return { workload: bank, assumed: [] };
  const assumption = { headline: phrase("assumed-total", inferred), because: [phrase("advice-set-total")] };
  return { workload: defineBank(inferred.total), assumed: [assumption] };
}

function configureQueue({ trace, history }: StoredRun, models: readonly string[] | null): ConfiguredWorkload {
  if (models !== null) return { workload: buildQueue(models), assumed: [] };
  if (trace !== null) return { workload: queue, assumed: [] };
  if (!history.some(({ f }) => f === "drain")) return { workload: buildQueue(["linearizable"]), assumed: [] };
  // Assume Jepsen's `total-queue` checker, because no other checker supports `drain` operations.
  const assumption = {
    headline: phrase("assumed-total-queue"),
    because: [phrase("advice-forbid-duplicates")],
  };
  return { workload: buildQueue(["at-least-once"]), assumed: [assumption] };
}

function buildQueue(models: readonly string[]): Workload {
  const guarantees = DELIVERY_GUARANTEES.filter((guarantee) => models.includes(guarantee));
  return {
    ...queue,
    functions: [...queue.functions, "drain"],
    isAnswer: isEmptyDequeue,
    createChecker: (checkerOptions) => (run, options) => {
      const delivery = guarantees.length > 0 ? checkDelivery(run, guarantees) : null;
      const isDecided = delivery !== null && (delivery.valid === false || !models.some(isLinearizable));
      return isDecided ? delivery : adaptToJepsen(queue.createChecker(checkerOptions))(run, options);
    },
  };
}

/**
 * Adapts the example queue model to Jepsen histories. Renames empty-queue errors to `empty`, the only name
 * that the model recognises. Checks for lost elements first, because the model cannot say which element was
 * lost.
 */
function adaptToJepsen(checkModel: Checker): Checker {
  const renameError = (op: Operation): Operation =>
    isEmptyDequeue(op) ? { ...op, error: keyword("empty") } : op;
  return (run, options) => {
    const losses = checkEmptyDequeues(run);
    return losses.valid === false
      ? losses
      : checkModel({ ...run, history: run.history.map(renameError) }, options);
  };
}

/**
 * Warns that we assumed the default consistency model. The warning appears only if the assumption affects the
 * verdict, and only for workloads that Jepsen often checks against another model.
 */
export function noteDefaultModel(
  workload: Workload,
  { valid, analysis }: PartVerdict,
): readonly PlainContent[] {
  if (analysis?.kind === "set-full" && valid === true && analysis.stale.length > 0) {
    const headline = phrase("assumed-eventual-set", { count: analysis.stale.length });
    return [{ headline, because: [phrase("advice-forbid-stale-reads")] }];
  }
  if (
    workload.functions.includes("drain") &&
    workload.name === queue.name &&
    analysis?.kind === "specification" &&
    valid !== true
  ) {
    return [{ headline: phrase("assumed-fifo-queue"), because: [phrase("advice-set-delivery-guarantee")] }];
  }
  return [];
}
