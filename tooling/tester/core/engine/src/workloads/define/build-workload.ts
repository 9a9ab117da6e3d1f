/**
 * Builds a workload from a definition.
 *
 * `definition.ts` validates it. `clients.ts` and `requests.ts` generate and send its requests, and
 * `checker.ts` and `model.ts` judge the history. All of them call the user's functions through
 * `user-code.ts`.
 */
import type { Workload } from "../workload.ts";
import { findDeclaredError } from "./calls.ts";
import { createChecker } from "./checker.ts";
import { createClients, describeReplies } from "./clients.ts";
import { parseDefinition } from "./definition.ts";
import { createFinalPhase } from "./final-phase.ts";
import { toClientDefinition } from "./requests.ts";
import { listConflictingOperations, validateOperation } from "./scripts.ts";
import type { Locate } from "./workload-error.ts";

/**
 * @param input - the argument of `defineWorkload`
 * @throws {WorkloadError} if it is malformed. The workload's methods throw it too, if its code misbehaves.
 */
export function buildWorkload(input: unknown, locate: Locate): Workload {
  const definition = parseDefinition(input, locate);
  const { name, messages, model } = definition;
  const clientDefinition = toClientDefinition(definition);
  return {
    kind: "workload",
    name,
    functions: [...messages.keys()],
    createClients: ({ latencyMs }) => createClients(clientDefinition, latencyMs),
    clientDefinition,
    createChecker: () => createChecker(definition),
    checksLinearizability: model !== null,
    finalPhase: createFinalPhase(clientDefinition),
    validateOperation: (f, value) => validateOperation(definition, f, value),
    listConflictingOperations: (nodeCount) => listConflictingOperations(definition, nodeCount),
    replies: describeReplies(messages),
    isAnswer(completion) {
      // Count a declared error as an answer only if a model verifies it. Otherwise a node could pass by
      // refusing everything.
      const message = model === null ? undefined : messages.get(completion.f);
      return message !== undefined && findDeclaredError(message, completion) !== undefined;
    },
  };
}
