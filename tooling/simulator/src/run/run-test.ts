/**
 * The life of a test (MAELSTROM.md section 2): nodes are started and initialised, clients set up, then come the main
 * phase, recovery and the final phase.
 *
 * Clock, network and host are part of the plan, so this runs processes in real time and nodes in virtual time.
 */
import { NetworkClient } from "../client/network-client.ts";
import type { Clock, Scheduled } from "../clock/clock.ts";
import { seconds } from "../vocabulary.ts";
import { ClientThreads } from "./client-threads.ts";
import { Cluster } from "./cluster.ts";
import { Interpreter } from "./interpreter.ts";
import { Nemesis } from "./nemesis.ts";
import { NodeRecorder } from "./node-recorder.ts";
import type { TestPlan, TestRun } from "./plan.ts";
import { Recorder } from "./recorder.ts";
import { finalPhase, mainPhase, recoveryPhase } from "./schedule.ts";

/**
 * Runs a test. The result can be judged even if nodes died or the run was interrupted.
 * @throws {SetupError} a node could not be initialised or set up. All nodes have been killed.
 */
export async function runTest(plan: TestPlan): Promise<TestRun> {
  const { clock, workload, signal } = plan;
  const { cluster, interpreter, recorder, nodeRecorder, reportProgress, stop } = createParts(plan);
  const phases = async (): Promise<void> => {
    await unlessAborted(signal, () => cluster.start());
    await unlessAborted(signal, () => cluster.initialise());
    await unlessAborted(signal, () => cluster.setUpClients());
    await unlessAborted(signal, async () => plan.ready?.());
    // After the setup, because the timer of these reports would keep a virtual clock from noticing a stuck setup.
    reportProgress();
    await unlessAborted(signal, () => interpreter.run(mainPhase(plan)));
    if (workload.finalGenerator === undefined) return;
    await unlessAborted(signal, () => interpreter.run(recoveryPhase(plan)));
    await unlessAborted(signal, () => interpreter.run(finalPhase(plan, recorder.history)));
  };
  let interrupted = false;
  try {
    await clock.run(phases());
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    interrupted = true;
  } finally {
    await stop();
  }
  return { history: recorder.history, faults: nodeRecorder.faults, interrupted };
}

function createParts(plan: TestPlan) {
  const { clock, network, trace, random, concurrency, observer = {} } = plan;
  const nodeRecorder = new NodeRecorder(clock, trace);
  const recorder = new Recorder(clock, trace);
  let clientCount = 0;
  // `c0`, `c1`, … in the order in which clients are opened; one counter for the whole run.
  const connect = (): NetworkClient => new NetworkClient(`c${clientCount++}`, network, clock);
  const cluster = new Cluster({ ...plan, connect }, plan.host, nodeRecorder);
  const threads = new ClientThreads({ ...plan, connect });
  const nemesis = new Nemesis(plan, cluster);
  const interpreter = new Interpreter({
    clock,
    random: random.split("ties"),
    concurrency,
    recorder,
    perform: (invocation) => {
      const { thread } = invocation;
      return thread === "nemesis" ? nemesis.perform(invocation) : threads.perform(thread, invocation);
    },
    log: (line) => observer.log?.(line),
  });
  const report = (): void =>
    observer.progress?.({
      elapsed: clock.now(),
      ...recorder.counts,
      inFlight: interpreter.inFlight,
      partitioned: nemesis.isPartitioned,
    });
  let stopReports = (): void => {};
  const reportProgress = (): void => {
    if (observer.progress !== undefined) stopReports = everySecond(clock, report);
  };
  /** Completes the history and kills the nodes, the second even if the first fails. */
  const stop = async (): Promise<void> => {
    stopReports();
    try {
      interpreter.interrupt(({ thread }) => threads.carrierOf(thread));
    } finally {
      nodeRecorder.close();
      threads.close();
      for (const line of await cluster.end()) observer.log?.(line);
    }
  };
  return { cluster, interpreter, recorder, nodeRecorder, reportProgress, stop };
}

class Interrupted extends Error {}

/** Does some work unless the signal is aborted first; work that has begun continues. @throws {Interrupted} */
function unlessAborted(signal: AbortSignal | undefined, begin: () => Promise<void>): Promise<void> {
  if (signal === undefined) return begin();
  return new Promise((resolve, reject) => {
    const interrupt = (): void => reject(new Interrupted("the run was interrupted"));
    if (signal.aborted) return interrupt();
    signal.addEventListener("abort", interrupt, { once: true });
    const end = (): void => signal.removeEventListener("abort", interrupt);
    begin().then(resolve, reject).finally(end);
  });
}

/** Calls back each second of the clock's time, until the returned function is called. */
function everySecond(clock: Clock, callback: () => void): () => void {
  let next: Scheduled;
  const wait = (): void => {
    next = clock.schedule(clock.now() + seconds(1), () => {
      callback();
      wait();
    });
  };
  wait();
  return () => next.cancel();
}
