/**
 * Runs a `server` function in the test's own thread. Such a function may *leak* out of the simulation, by
 * starting a real timer or real I/O. We look for a leak when a run fails, and in every scripted run.
 */

import { inspect } from "node:util";
import { hasOperations } from "@gossip-glomers/engine";
import { getUserDirectory } from "@gossip-glomers/host/worker/scratch-directory";
import { isRpcError } from "@gossip-glomers/protocol";
import { explainFailure } from "@gossip-glomers/runner/explain/explain-failure";
import { runForVerdict } from "@gossip-glomers/runner/run/run-test";
import type { Server } from "./api.ts";
import { createSimulationError, tryToStore } from "./failure.ts";
import { findLeak, type Leak } from "./find-leak.ts";
import type { Runner } from "./runner.ts";

const USE_MODULE =
  'pass the module instead of the function: simulate(new URL("./server.ts", import.meta.url), …)';

/**
 * The advice for a failure in which we found no leak. We cannot detect shared variables, or I/O that does not
 * recur in a rerun.
 */
const GENERAL_ADVICE = `These nodes shared their modules. To isolate them, simulate their files and list the code that ran,\n${USE_MODULE}`;

export function createFunctionRunner(server: Server): Runner {
  const sourceRoot = { folder: getUserDirectory(), directory: getUserDirectory() };
  const uncaughtErrors: unknown[] = [];
  function onUncaughtError(_node: string, error: unknown): void {
    if (uncaughtErrors.length === 0 && !isFailedRpc(error)) uncaughtErrors.push(error);
  }
  const subject = { kind: "function", server, sourceRoot, onUncaughtError } as const;
  /** The leak in the latest run, if we watched that run. */
  let latestLeak: Leak | undefined;
  return {
    async run(test, controls) {
      const run = () => runForVerdict({ ...test, subject }, controls);
      // Watch scripted runs for leaks. Such a run is valid even if every operation fails, so a leak that
      // disables the nodes would go unnoticed.
      if (!hasOperations(test.options.script)) return run();
      const { result, leak } = await findLeak(sourceRoot, run);
      latestLeak = leak;
      return result;
    },
    async explain(run) {
      const [uncaughtError] = uncaughtErrors;
      const { result, leak = latestLeak } = await findLeak(sourceRoot, () => explainFailure(run));
      const notes = leak === undefined ? { closing: GENERAL_ADVICE } : { lead: describeLeak(leak) };
      const error = createSimulationError(result.run, tryToStore(result.run), notes);
      if (uncaughtError !== undefined) error.cause = uncaughtError;
      return error;
    },
    assertHealthy() {
      if (uncaughtErrors.length > 0) throw toError(uncaughtErrors[0]);
    },
    assertMeaningful({ history }) {
      if (latestLeak !== undefined && !history.some(({ type }) => type === "ok")) {
        throw new Error(`No operation succeeded, so the run proves nothing.\n${describeLeak(latestLeak)}`);
      }
    },
  };
}

function describeLeak({ node, kind, location }: Leak): string {
  const subject = kind === "timer" ? "a real timer" : "real I/O";
  const place = location === undefined ? "" : ` from ${location.file}:${location.line}`;
  return `${node} started ${subject}${place}, which virtual time does not wait for. To simulate timers, files and zlib,\n${USE_MODULE}`;
}

/**
 * Timeouts, error replies and aborts happen in correct clusters too, so an uncaught one does not fail the
 * test.
 */
function isFailedRpc(error: unknown): boolean {
  return isRpcError(error) || Object(error).name === "AbortError";
}

/** Wraps a thrown value in an `Error` if necessary, so that the seed can be appended to its message. */
function toError(thrown: unknown): Error {
  return thrown instanceof Error
    ? thrown
    : new Error(`A node did not catch ${inspect(thrown)}`, { cause: thrown });
}
