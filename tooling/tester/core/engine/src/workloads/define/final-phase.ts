/**
 * The final phase of a user-defined workload.
 *
 * If the workload defines `final`, clients send exactly those requests, because extra requests could break an
 * invariant. Otherwise each node receives one request from `generate`. Clients then repeat every read-only
 * request that succeeded earlier, on each node.
 */
import { type FinalPhaseRules, printCanonically, readErrorName } from "@gossip-glomers/checkers";
import type { OpSpec } from "@gossip-glomers/simulator/workloads";
import { type Operation, STATE_ERROR_NAMES } from "@gossip-glomers/trace";
import {
  createStage,
  type FinalOptions,
  type FinalPhase,
  type FinalRequest,
  mapNodes,
} from "../final-phase.ts";
import { findDeclaredError, readCall, readCalls } from "./calls.ts";
import type { Messages } from "./definition.ts";
import { encodeValue } from "./operation-value.ts";
import {
  type CallList,
  type ClientDefinition,
  generateFinalOperations,
  generateOperation,
} from "./requests.ts";

export function createFinalPhase(definition: ClientDefinition): FinalPhase {
  const { messages, final } = definition;
  const rules: FinalPhaseRules = {
    allowsSingleLeader: true,
    asksMaelstromsReads: final !== null,
    isRegularFailure(completion) {
      // Do not retry after an unknown outcome, because repeating an update is unsafe. A correct update may
      // also time out, for example while waiting for a lock.
      if (completion.type === "info") return true;
      // These errors show that the store works, so they count even if the workload does not declare them.
      if (STATE_ERROR_NAMES.has(readErrorName(completion))) return true;
      const message = messages.get(completion.f);
      return message !== undefined && findDeclaredError(message, completion) !== undefined;
    },
  };
  return {
    ...rules,
    // The probe sends no request, because we do not know which are harmless. It ends the recovery early only
    // if the run had no faults.
    ...(final === null && {
      probeRecovery: async (_, history) => history.every(({ process }) => process !== "nemesis"),
    }),
    listStages(options) {
      if (final !== null) {
        const listRequests = (history: readonly Operation[]) =>
          generateFinalOperations(definition, final, history, options.concurrency);
        return [createStage(rules, options, listRequests)];
      }
      return [
        createStage(rules, options, (history) => listGeneratedRequests(definition, options, history)),
        createStage(rules, options, (history) => {
          const reads = listReads(messages, history);
          return mapNodes(options, () => reads);
        }),
      ];
    },
  };
}

/** One client per node sends another request from `generate`. Each retry generates a new request. */
function listGeneratedRequests(
  definition: ClientDefinition,
  options: FinalOptions,
  history: readonly Operation[],
): readonly (readonly FinalRequest[])[] {
  const { messages } = definition;
  const { concurrency, nodes } = options;
  const mainCalls = readCalls(messages, history);
  return mapNodes(options, (client): readonly FinalRequest[] => {
    const ownCalls = mainCalls.filter(({ process }) => process % concurrency === client);
    const createRequest: FinalRequest = (attempts, random) => {
      const retried = attempts.map(({ invocation, completion }) =>
        readCall(messages, invocation, completion),
      );
      let calls: CallList | null = null;
      for (const last of [...ownCalls, ...retried]) calls = { last, earlier: calls };
      // Give each client and each attempt a different index, because `generate` may use it as a unique value.
      const index = mainCalls.length + attempts.length * nodes.length + client;
      return generateOperation(definition, { random, client, index, calls });
    };
    return [createRequest];
  });
}

/** Lists the distinct read-only requests that have succeeded. */
function listReads(messages: Messages, history: readonly Operation[]): readonly OpSpec[] {
  const reads = new Map<string, OpSpec>();
  for (const { type, request, outcome } of readCalls(messages, history)) {
    const message = messages.get(type);
    if (message?.isReadOnly !== true || outcome !== "ok") continue;
    reads.set(printCanonically([type, request]), { f: type, value: encodeValue(message, request) });
  }
  return [...reads.values()];
}
