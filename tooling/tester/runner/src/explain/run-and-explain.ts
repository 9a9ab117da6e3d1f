/** Runs a single test, and explains its result. */
import { runAndStoreLive, type StoreConfig } from "../run/run-and-store.ts";
import { type CompletedRun, defersSourceLines, type RunControls, runForVerdict } from "../run/run-test.ts";
import type { Test } from "../run/test.ts";
import { type Explanation, explainFailure, type SmallRunOptions } from "./explain-failure.ts";

interface RunAndStoreConfig extends RunControls {
  readonly again: string;
  readonly onVerdict?: (run: CompletedRun) => void;
  readonly smallRun?: SmallRunOptions | undefined;
}

/** Returns the run with its final verdict and its source lines. Stores nothing. */
export async function runTest(
  test: Test,
  controls: Pick<RunControls, "signal" | "again"> = {},
): Promise<CompletedRun> {
  const found = await runForVerdict(test, { ...controls, omitsSourceLines: defersSourceLines(test.subject) });
  const { run } = await explainFailure(found, { signal: controls.signal });
  return run;
}

/** Stores the run while it happens, and then adds everything that a full report needs. */
export async function runAndStore(
  test: Test,
  config: RunAndStoreConfig,
  storeConfig: StoreConfig,
): Promise<Explanation & { readonly folder: string }> {
  const { onVerdict, smallRun, ...controls } = config;
  const omitsSourceLines = defersSourceLines(test.subject);
  const unsaved = await runAndStoreLive(test, { ...controls, omitsSourceLines }, storeConfig);
  const store = (run: CompletedRun) => ({ folder: unsaved.save(run) });
  try {
    return await explainFailure(unsaved.run, { signal: controls.signal, onVerdict, store, smallRun });
  } finally {
    unsaved.close();
  }
}
