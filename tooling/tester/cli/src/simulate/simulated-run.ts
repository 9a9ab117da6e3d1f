/** Converts a run to the public types of api.ts, which use plain JSON and milliseconds. */

import { readReportedMetrics } from "@gossip-glomers/challenges";
import type { RunResult } from "@gossip-glomers/engine";
import { type Datum, type Operation, type Run, roundedJson, wireJson } from "@gossip-glomers/trace";
import type { SimulatedMessage, SimulatedOperation, SimulatedRun } from "./api.ts";
import type { RunWarning } from "./warnings.ts";

/** Results, operations and messages are converted lazily, since most tests do not read them. */
export function toSimulatedRun(
  seed: number,
  judged: RunResult,
  warnings: readonly RunWarning[],
): SimulatedRun {
  const { run, results } = judged;
  const figures = readReportedMetrics(results);
  return {
    seed,
    messagesPerOperation: figures.get("msgs/op") ?? 0,
    latency: {
      median: figures.get("median latency") ?? Number.NaN,
      max: figures.get("max latency") ?? Number.NaN,
    },
    worstLag: (figures.get("worst lag") ?? Number.NaN) * 1000,
    warnings: warnings.map(({ summary }) => summary),
    get results() {
      return toJson(results);
    },
    get operations() {
      return pairOperations(run);
    },
    get messages() {
      return listMessages(run);
    },
  };
}

function pairOperations(run: Run): readonly SimulatedOperation[] {
  const operations: SimulatedOperation[] = [];
  // For each process, the operation that has been invoked and not completed, and its index in `operations`.
  const pending = new Map<Operation["process"], { readonly index: number; readonly invocation: Operation }>();
  for (const operation of run.history) {
    const { process } = operation;
    const started = pending.get(process);
    if (started === undefined) {
      pending.set(process, { index: operations.length, invocation: operation });
      operations.push(toSimulatedOperation(run, operation, operation));
    } else {
      pending.delete(process);
      operations[started.index] = toSimulatedOperation(run, started.invocation, operation);
    }
  }
  return operations;
}

function toSimulatedOperation(run: Run, invocation: Operation, completion: Operation): SimulatedOperation {
  const node = run.operationEvents.get(completion.index)?.node;
  return {
    ...(node === undefined ? {} : { node }),
    process: invocation.process,
    f: invocation.f,
    request: toJson(invocation.value),
    response: toJson(completion.value),
    outcome: completion.type === "invoke" ? "info" : completion.type,
    startedAt: invocation.time / 1e6,
    endedAt: completion.time / 1e6,
  };
}

function listMessages(run: Run): readonly SimulatedMessage[] {
  return [...run.messages.values()].map(({ id, src, dest, body, at }) => {
    const receivedAt = run.deliveries.get(id);
    return {
      src,
      dest,
      body: roundedJson(body),
      sentAt: at / 1e6,
      receivedAt: receivedAt === undefined ? null : receivedAt / 1e6,
    };
  });
}

function toJson(datum: Datum) {
  return roundedJson(wireJson(datum));
}
