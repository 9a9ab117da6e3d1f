/** Writes a run to its own folder in the store. All functions throw a `StoreError` if that fails. */

import { rmSync } from "node:fs";
import {
  buildTraceHeader,
  createCrashedOutcome,
  type RunOutcome,
  WorkloadError,
} from "@gossip-glomers/engine";
import { toFindingsFile, toRecordedOptions, toRecordedStartDate } from "@gossip-glomers/engine/stored";
import type { SavedFile, TraceEvent } from "@gossip-glomers/trace";
import { createRunStore, type RunStore } from "@gossip-glomers/trace/store";
import { toCaveatFile } from "../store/caveat-file.ts";
import { prepareStore } from "../store/prepare-store.ts";
import { CrashInIncompleteCopy } from "./incomplete-copy.ts";
import { describeRealModulesCaveat } from "./real-modules.ts";
import { type CompletedRun, type RunControls, runForVerdict } from "./run-test.ts";
import { type Test, type TestCase, withSubjectDefaults } from "./test.ts";

export interface StoreConfig {
  /** The folder that contains all runs. */
  readonly root: string;
  /** The version of `glomers`, which is recorded with each run. */
  readonly version: string;
  /** Whether the options are enough to reproduce the run. If false, they are not recorded. */
  readonly isRepeatableByTest?: boolean;
  /** Receives the run's folder as soon as it exists. */
  readonly onCreated?: ((folder: string) => void) | undefined;
}

export interface StoredRun extends CompletedRun {
  readonly folder: string;
}

/** A judged run, to which source lines and experiments may still be added. */
export interface UnsavedRun {
  readonly run: CompletedRun;
  /** Stores the run and returns its folder. Pass `explained` to include source lines and experiments. */
  save(explained?: CompletedRun): string;
  /**
   * Call this instead of `save` if you do not need to store the run. If the run's folder already exists, this
   * still finishes writing it.
   */
  close(): void;
  /** Call this instead of `close` to delete the run's folder. Absent if nothing is written before `save`. */
  discard?(): void;
}

/**
 * Runs a test and writes each event as it happens. After an interruption or a crash, the folder has
 * all events up to that point, and results.edn gives the reason.
 *
 * @param isWanted - pass this if the run may still be cancelled. Until it returns true, we buffer the events
 * and create no folder.
 */
export async function runAndStoreLive(
  test: Test,
  controls: RunControls & { readonly again: string },
  storeConfig: StoreConfig,
  isWanted: () => boolean = () => true,
): Promise<UnsavedRun> {
  const backlog: TraceEvent[] = [];
  let opened: RunStore | null = null;
  function getStore(): RunStore {
    if (opened !== null) return opened;
    opened = openStore(withSubjectDefaults(test), controls.again, storeConfig);
    for (const event of backlog.splice(0)) opened.write(event);
    return opened;
  }
  function write(event: TraceEvent): void {
    if (isWanted()) getStore().write(event);
    else backlog.push(event);
    controls.trace?.write(event);
  }
  function onRestart(abandoned: RunOutcome): void {
    opened?.finish(abandoned.results);
    opened = null;
    backlog.length = 0;
  }
  if (isWanted()) getStore();
  const run = await runForVerdict(test, { ...controls, trace: { write }, onRestart }).catch(
    (error: unknown) => {
      if (error instanceof WorkloadError || error instanceof CrashInIncompleteCopy)
        opened?.finish(createCrashedOutcome([], error.message).results);
      opened?.close();
      throw error;
    },
  );
  let isOpen = true;
  function save(explained = run): string {
    const store = getStore();
    if (!isOpen) return store.directory;
    isOpen = false;
    try {
      const { outcome, repeatedEvents } = explained;
      if (repeatedEvents !== undefined) store.replaceTrace(outcome.events.slice(0, repeatedEvents));
      return finishStore(store, explained);
    } finally {
      store.close();
    }
  }
  function discard(): void {
    if (opened === null) return;
    opened.close();
    rmSync(opened.directory, { recursive: true, force: true });
  }
  return { run, save, close: save, discard };
}

/** Like `runAndStoreLive`, but writes nothing unless the caller saves the run. */
export async function runInMemory(
  test: Test,
  controls: RunControls,
  storeConfig: StoreConfig,
): Promise<UnsavedRun> {
  const run = await runForVerdict(test, controls);
  return { run, save: (explained = run) => storeRun(explained, storeConfig), close() {} };
}

/**
 * Writes a finished run and returns its folder. In virtual time, writing is a third of a run's work, so
 * commands that make many runs use this to store only the failures.
 */
export function storeRun(run: CompletedRun, storeConfig: StoreConfig): string {
  const store = openStore(run, run.again, storeConfig);
  try {
    for (const event of run.outcome.events) store.write(event);
    return finishStore(store, run);
  } finally {
    store.close();
  }
}

/** Writes everything except the events, and returns the run's folder. */
function finishStore(store: RunStore, run: CompletedRun): string {
  if (run.longLogs !== undefined) store.replaceLogs(run.longLogs);
  store.saveFiles(listFiles(run));
  store.finish(run.outcome.results);
  return store.directory;
}

function listFiles(run: CompletedRun): readonly SavedFile[] {
  const { options, outcome } = run;
  const files = [...run.files];
  if (options.workloadFile !== null && outcome.kind !== "crashed")
    files.push(toFindingsFile(outcome.judged.findings));
  const caveat = describeRealModulesCaveat(run);
  if (caveat !== null) files.push(toCaveatFile(caveat));
  return files;
}

function openStore({ options, seed }: TestCase, command: string, config: StoreConfig): RunStore {
  const { root, version, isRepeatableByTest = true } = config;
  prepareStore(root, root);
  const store = createRunStore(root, {
    header: buildTraceHeader(options, seed),
    startedAt: new Date(),
    run: {
      command,
      options: isRepeatableByTest ? toRecordedOptions(options, seed) : null,
      startDate: toRecordedStartDate(options),
      workbench: version,
      node: process.version,
      platform: process.platform,
    },
  });
  config.onCreated?.(store.directory);
  return store;
}
