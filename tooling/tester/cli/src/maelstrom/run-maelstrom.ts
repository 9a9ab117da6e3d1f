/** Runs `maelstrom test` once, follows its progress, and finds the runs that it stored. */
import { mkdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { ANY_NODE } from "@gossip-glomers/challenges";
import type { MachineLoad } from "@gossip-glomers/engine/data";
import {
  type CommandLine,
  type Installation,
  type LaunchExit,
  launch,
  launcherArguments,
  listRunFolders,
  parseDuration,
  prepareWorkingFolder,
  StageWatch,
} from "@gossip-glomers/maelstrom";
import { LoadMonitor } from "@gossip-glomers/runner/run/machine-load";
import { adoptGroup, killGroup, signalGroup } from "@gossip-glomers/simulator/node";
import { TailBuffer } from "../tail-buffer.ts";

const PROGRESS_INTERVAL_MS = 250;

export interface MaelstromConfig {
  readonly installation: Installation;
  readonly line: CommandLine;
  /** The canonical path of the node's program. */
  readonly bin: string;
  /** The directory that relative paths in `line` refer to. */
  readonly directory: string;
  /** The absolute path of the folder for the runs. */
  readonly store: string;
  /** The absolute path of the file for Maelstrom's output. */
  readonly outputFile: string;
  readonly env: NodeJS.ProcessEnv;
  readonly signal: AbortSignal;
  /** Receives each line of Maelstrom's output. */
  readonly onLine: (line: string) => void;
  /** Called whenever Maelstrom enters a new stage, and a few times a second in between. */
  readonly onProgress: (text: string, isNewStage: boolean) => void;
}

export interface MaelstromResult {
  readonly exit: LaunchExit;
  /** The folders of the new runs, oldest first. There are several with `--test-count`. */
  readonly folders: readonly string[];
  readonly tookMs: number;
  /** The end of Maelstrom's output. */
  readonly outputTail: string;
  /**
   * The CPU load while the first run's nodes were running. Excludes Maelstrom's startup and analysis, which
   * have no timeouts.
   */
  readonly machineLoad: MachineLoad;
}

/** @throws {LaunchError} if Maelstrom cannot be started */
export async function runMaelstrom(config: MaelstromConfig): Promise<MaelstromResult> {
  const { installation, line, bin, directory, store, outputFile, env, signal } = config;
  const workingFolder = prepareWorkingFolder(store);
  const existingRuns = listRunFolders(store);
  const start = performance.now();
  const stages = new StageWatch(parseDuration(line), start);
  const outputTail = new TailBuffer();
  const reportProgress = (isNewStage: boolean): void =>
    config.onProgress(stages.text(performance.now()), isNewStage);
  const timer = setInterval(() => reportProgress(false), PROGRESS_INTERVAL_MS);
  const monitor = new LoadMonitor();

  function adopt(leader: number): void {
    adoptGroup(leader);
    monitor.follow(ANY_NODE, leader);
  }

  function enterStage(): void {
    if (stages.stage === "running") monitor.endSetup();
    if (stages.stage === "tearing-down") monitor.stop();
    reportProgress(true);
  }

  try {
    reportProgress(true);
    const exit = await launch({
      launcher: installation.launcher,
      argv: launcherArguments(line, bin, directory),
      directory: workingFolder.directory,
      env,
      outputFile,
      signal,
      groups: {
        adopt,
        terminate: (leader) => signalGroup(leader, "SIGTERM"),
        kill: killGroup,
      },
      line: (text) => {
        outputTail.add(`${text}\n`);
        config.onLine(text);
        const isNewStage = stages.read(text, performance.now());
        if (isNewStage) enterStage();
      },
    });
    return {
      exit,
      folders: listRunFolders(store).filter((run) => !existingRuns.includes(run)),
      tookMs: performance.now() - start,
      outputTail: outputTail.text,
      machineLoad: monitor.stop(),
    };
  } finally {
    clearInterval(timer);
    monitor.stop();
    workingFolder.release();
  }
}

/**
 * Returns a temporary path for Maelstrom's output, because the run's folder is unknown until Maelstrom has
 * started.
 */
export function prepareTemporaryLog(store: string, now: Date): string {
  mkdirSync(store, { recursive: true });
  const time = now.toISOString().replaceAll(/[-:]/g, "");
  return join(store, `output-${time}.log`);
}

/** Moves the output into the last run's folder, if there is one, and returns its final path. */
export function moveLogToRun(temporaryLog: string, folders: readonly string[]): string {
  const lastRun = folders.at(-1);
  if (lastRun === undefined) return temporaryLog;
  const path = join(lastRun, "output.log");
  renameSync(temporaryLog, path);
  return path;
}
