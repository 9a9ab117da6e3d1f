/** Runs a single test, and explains its result. */
import { runAndStoreLive, type StoreConfig } from "../run/run-and-store.ts";
import { type CompletedRun, defersSourceLines, type RunControls, runForVerdict } from "../run/run-test.ts";
import type { Test } from "../run/test.ts";
import { type Explanation, explainFailure, type SmallRunOptions } from "./explain-failure.ts";

interface RunAndExplainConfig extends RunControls {
  readonly again: string;
  readonly onVerdict?: (run: CompletedRun) => void;
  readonly smallRun?: SmallRunOptions | undefined;
}

/** Like `runAndExplain`, but stores nothing, and stops once it has the final verdict and the source lines. */
export async function runTest(
  test: Test,
  controls: Pick<RunControls, "signal" | "again"> = {},
): Promise<CompletedRun> {
  const found = await runForVerdict(test, { ...controls, sourceLines: chooseSourceLines(test) });
  const { run } = await explainFailure(found, { signal: controls.signal });
  return run;
}

/**
 * Does all the work of `glomers test` for one seed, except printing. It runs the test and stores it live.
 * Then `explainFailure` reruns it to collect what the report needs, and completes the stored run.
 */
export async function runAndExplain(
  test: Test,
  config: RunAndExplainConfig,
  storeConfig: StoreConfig,
): Promise<Explanation & { readonly folder: string }> {
  const { onVerdict, smallRun, ...controls } = config;
  const unsaved = await runAndStoreLive(
    test,
    { ...controls, sourceLines: chooseSourceLines(test) },
    storeConfig,
  );
  const store = (run: CompletedRun) => ({ folder: unsaved.save(run) });
  try {
    // The first rerun withdraws the verdict if a node waited for real I/O.
    return await explainFailure(unsaved.run, { signal: controls.signal, onVerdict, store, smallRun });
  } finally {
    // Finish the stored run even if explaining throws.
    unsaved.close();
  }
}

/** A single test records its source lines at once, unless its runtime is so slow at it that a rerun is cheaper. */
function chooseSourceLines({ subject }: Test): "always" | "if cheap" {
  return defersSourceLines(subject) ? "if cheap" : "always";
}
