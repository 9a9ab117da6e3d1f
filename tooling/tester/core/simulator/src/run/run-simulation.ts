/**
 * Runs a test from start to finish (MAELSTROM.md section 2): start and initialise the nodes, set up the
 * clients, run the main, recovery and final phases, and shut down.
 *
 * The clock, network and host are injected, so the same code runs processes in real time and modules in
 * virtual time.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import { FailedRequestLog } from "../client/failed-requests.ts";
import { NetworkClient } from "../client/network-client.ts";
import type { Clock, Scheduled } from "../clock/clock.ts";
import { seconds } from "../vocabulary.ts";
import { ClientThreads } from "./client-threads.ts";
import { Cluster } from "./cluster.ts";
import type { SimulationConfig, SimulationResult } from "./config.ts";
import { EarlyEnd, type FatalMistake } from "./early-end.ts";
import { HistoryRecorder } from "./history-recorder.ts";
import { Interpreter } from "./interpreter.ts";
import { Nemesis } from "./nemesis.ts";
import { NodeRecorder } from "./node-recorder.ts";
import { createMainPhase, createRecoveryPhase, DEFAULT_RECOVERY_NS, listFinalStages } from "./phases.ts";
import { RecoveryProber } from "./probe-recovery.ts";
import { waitForShortRecovery } from "./short-recovery.ts";
import { startTriggeredFaults } from "./triggered-faults.ts";

/**
 * Runs a test. The result can be checked even if nodes died or the run was interrupted. When the
 * promise settles, the network is closed and nothing more is written to the trace.
 * @throws {SetupError} if a node could not be initialised or set up; all nodes are killed first
 */
export async function runSimulation(config: SimulationConfig): Promise<SimulationResult> {
  const { clock, network } = config;
  const earlyEnd = config.endsAtFatalMistake === true ? new EarlyEnd() : null;
  const signal = joinSignals(config.signal, earlyEnd?.signal);
  const components = createComponents(config, earlyEnd);
  const { cluster, interpreter, recorder, nodeRecorder, failedRequests } = components;
  let stopTriggeredFaults = (): void => {};
  const runPhases = async (): Promise<void> => {
    // Start the nodes in a new macrotask. Otherwise the caller's uncaught errors would be blamed on an
    // in-process node.
    await sleep(clock, 0);
    for (const step of listBootSteps(cluster, config)) await unlessAborted(signal, step);
    await unlessAborted(signal, async () => config.ready?.());
    // Start the progress timer only after setup. With this timer pending, the virtual clock could not detect
    // a deadlock during setup.
    components.startProgressReports();
    // Watch for exits only from now on. The cluster reports any earlier exit as a failed setup.
    if (earlyEnd !== null) {
      for (const node of config.nodes) void nodeRecorder.waitForExit(node).then(() => earlyEnd.noteExit());
    }
    stopTriggeredFaults = startTriggeredFaults(config, cluster, nodeRecorder, (op) =>
      interpreter.interject(op),
    );
    await unlessAborted(signal, () => interpreter.run(createMainPhase(config)));
    stopTriggeredFaults();
    const finalStages = listFinalStages(config);
    if (finalStages.length === 0) return;
    earlyEnd?.noteEndOfMainPhase(recorder.history);
    if (config.finalPhase !== undefined && config.finalPhase.keepsLatency !== true) network.calm();
    await runRecovery(config, components, signal);
    interpreter.addFinalThreads();
    for (const stage of finalStages) {
      await unlessAborted(signal, () => interpreter.run(stage(recorder.history, failedRequests.list())));
    }
  };
  let interrupted = false;
  let fatalMistake: FatalMistake | null = null;
  try {
    await clock.run(runPhases());
    await cluster.inspect();
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    interrupted = config.signal?.aborted === true;
    if (!interrupted) fatalMistake = earlyEnd?.mistake ?? null;
  } finally {
    stopTriggeredFaults();
    await components.shutDown();
  }
  return {
    history: recorder.history,
    faults: nodeRecorder.faults,
    interrupted,
    ...(fatalMistake !== null && { fatalMistake }),
  };
}

/**
 * Heals all faults, and waits for the nodes to recover. By default the wait has a fixed length. It ends early
 * if the run asks for a short recovery, or once a probe finds that the nodes have recovered.
 */
async function runRecovery(
  config: SimulationConfig,
  { interpreter, prober, recorder }: ReturnType<typeof createComponents>,
  signal: AbortSignal | undefined,
): Promise<void> {
  const { clock, network, finalPhase, hasShortRecovery = false, recovery = DEFAULT_RECOVERY_NS } = config;
  const probe = finalPhase?.probe;
  if (probe === undefined && !hasShortRecovery) {
    return unlessAborted(signal, () => interpreter.run(createRecoveryPhase(config)));
  }
  await unlessAborted(signal, () => interpreter.run(createRecoveryPhase({ ...config, recovery: 0 })));
  const deadline = clock.now() + recovery;
  if (config.isRealTime === true) {
    // Waiting costs real time, so wait only for the messages that faults have delayed.
    const delaysEndAt = Math.min(network.delaysEndAt, deadline);
    await unlessAborted(signal, () => sleep(clock, Math.max(0, delaysEndAt - clock.now())));
  } else {
    await unlessAborted(signal, () => waitForShortRecovery(config, recovery));
  }
  if (probe === undefined || hasShortRecovery || clock.now() >= deadline) return;
  await unlessAborted(signal, () => prober.wait((askAll) => probe(askAll, recorder.history), deadline));
}

/** Lists the steps that start the nodes, send `init` and run the workload's setup. */
function listBootSteps(
  cluster: Cluster,
  { clock, jitter }: SimulationConfig,
): readonly (() => Promise<void>)[] {
  if (jitter === undefined) {
    return [() => cluster.start(), () => cluster.initialise(), () => cluster.setUpClients()];
  }
  return [
    () => cluster.startStaggered((node) => sleep(clock, jitter.getStartDelay(node))),
    () => cluster.setUpClients((node) => sleep(clock, jitter.getSetupDelay(node))),
  ];
}

function sleep(clock: Clock, duration: Nanoseconds): Promise<void> {
  return new Promise((resolve) => clock.schedule(clock.now() + duration, resolve));
}

function createComponents(config: SimulationConfig, earlyEnd: EarlyEnd | null) {
  const { clock, network, trace, random, concurrency, observer = {} } = config;
  const nodeRecorder = new NodeRecorder(clock, trace, config.writeLogFile);
  const recorder = new HistoryRecorder(clock, trace);
  const failedRequests = new FailedRequestLog();
  let clientCount = 0;
  // Clients are named c0, c1, … in the order in which they are opened, across the whole run.
  const connect = (): NetworkClient => new NetworkClient(`c${clientCount++}`, network, clock, failedRequests);
  const cluster = new Cluster({ ...config, connect }, config.host, nodeRecorder, config.maxDown);
  const threads = new ClientThreads({ ...config, connect });
  const prober = new RecoveryProber({ ...config, connect }, clock);
  const nemesis = new Nemesis(config, cluster);
  const interpreter = new Interpreter({
    clock,
    random: random.split("ties"),
    concurrency,
    finalConcurrency:
      config.finalPhase === undefined ? concurrency : Math.max(concurrency, config.nodes.length),
    turns: config.turns,
    recorder,
    perform: (invocation) => {
      const { thread } = invocation;
      return thread === "nemesis" ? nemesis.perform(invocation) : threads.perform(thread, invocation);
    },
    log: (line) => observer.log?.(line),
    onCompleted: ({ f }, { error }) => earlyEnd?.noteClientError(f, error),
  });
  const report = (): void =>
    observer.progress?.({
      elapsed: clock.now(),
      ...recorder.counts,
      inFlight: interpreter.inFlight,
      partitioned: nemesis.isPartitioned,
    });
  let stopProgressReports = (): void => {};
  const startProgressReports = (): void => {
    if (observer.progress !== undefined) stopProgressReports = repeatEverySecond(clock, report);
  };
  /** Completes the history, and kills the nodes even if that fails. */
  const shutDown = async (): Promise<void> => {
    stopProgressReports();
    try {
      interpreter.interrupt(({ thread }) => threads.takeRpcInFlight(thread));
    } finally {
      nodeRecorder.close();
      threads.close();
      prober.close();
      // Services outlive the nodes, so their queued requests must be discarded explicitly.
      network.close();
      for (const line of await cluster.shutDown()) observer.log?.(line);
    }
  };
  return {
    cluster,
    interpreter,
    prober,
    recorder,
    nodeRecorder,
    failedRequests,
    startProgressReports,
    shutDown,
  };
}

class Interrupted extends Error {}

/**
 * Calls `AbortSignal.any` only if both signals exist. Browser runs have at most one signal, so they do not
 * depend on that API.
 */
function joinSignals(
  first: AbortSignal | undefined,
  second: AbortSignal | undefined,
): AbortSignal | undefined {
  return first !== undefined && second !== undefined ? AbortSignal.any([first, second]) : (first ?? second);
}

/**
 * Runs `task`, but rejects as soon as `signal` aborts. A task that has started is not cancelled.
 * @throws {Interrupted}
 */
function unlessAborted(signal: AbortSignal | undefined, task: () => Promise<void>): Promise<void> {
  if (signal === undefined) return task();
  return new Promise((resolve, reject) => {
    const interrupt = (): void => reject(new Interrupted("the run was interrupted"));
    if (signal.aborted) return interrupt();
    signal.addEventListener("abort", interrupt, { once: true });
    const removeListener = (): void => signal.removeEventListener("abort", interrupt);
    task().then(resolve, reject).finally(removeListener);
  });
}

/** Runs `callback` once per second of clock time. Returns a function that stops it. */
function repeatEverySecond(clock: Clock, callback: () => void): () => void {
  let next: Scheduled;
  const scheduleNext = (): void => {
    next = clock.schedule(clock.now() + seconds(1), () => {
      callback();
      scheduleNext();
    });
  };
  scheduleNext();
  return () => next.cancel();
}
