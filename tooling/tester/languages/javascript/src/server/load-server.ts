/**
 * Runs a module that exports `server`. The simulator's `InProcessHost` calls its handlers directly, which is several
 * times as fast as a whole program with its stdin and stdout.
 *
 * The user's modules are compiled once, and evaluated each time a node starts. All nodes share globals and
 * packages, and `inspect-module.ts` decides when that is safe. A server that cannot be evaluated twice in one
 * realm is rejected with `NeedsIsolation`.
 */
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { adviseOnImport, type CreateEnvironment, inVirtualTime, type Server } from "@gossip-glomers/engine";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { withFileReader } from "@gossip-glomers/host/files/read-sources";
import { NeedsIsolation } from "@gossip-glomers/host/load-errors";
import type { CreateNodes, LoadedProgram, Nodes } from "@gossip-glomers/host/loaded-program";
import type { Recorder } from "@gossip-glomers/host/record/recorder";
import { findInCopy, restorePaths } from "@gossip-glomers/host/worker/current-copy";
import type { Node } from "@gossip-glomers/protocol";
import {
  type InProcessHostOptions,
  type NodeGuard,
  type RunningNode,
  type ServerModule,
  simulatedGlobals,
} from "@gossip-glomers/simulator";
import { nodeGuard } from "@gossip-glomers/simulator/node";
import { createSyntaxError } from "../build/compile-errors.ts";
import { createHooks } from "../record/hooks.ts";
import { recordInput } from "../record/record-input.ts";
import { ScriptRecorder } from "../record/script-recorder.ts";
import type { CompiledModule } from "../run/program.ts";
import { SourceLocator } from "../run/source-locator.ts";
import { type CompileModules, type Evaluate, prepareCompiler } from "./compile-modules.ts";
import { configureServer, InvalidServer } from "./configure-server.ts";
import { noteNodeStart, removeDataDirectories, selectDataDirectory } from "./data-directories.ts";
import { createErrorLocator } from "./error-locator.ts";
import { createLoadError, LateCompileError } from "./load-error.ts";
import { LoadedFiles } from "./loaded-files.ts";
import { findOwnLibrary } from "./own-library.ts";
import type { ServerProgram } from "./program.ts";
import { ignoreRealIoDuring, watchRealIo } from "./real-io.ts";
import { createSenderLocator } from "./sender-locator.ts";

const MAX_PRINTED_FRAMES = 10;

interface EvaluatedProgram {
  readonly program: ServerProgram;
  readonly compileModules: CompileModules;
  readonly exports: unknown;
}

/** A server module that has loaded successfully, with everything that its runs share. */
interface CheckedServer extends Omit<EvaluatedProgram, "exports"> {
  /** Gets the configured server from the exports of one instance of the module. */
  readonly getServer: (exports: unknown) => Server;
  readonly nodeClass: ServerModule["nodeClass"];
  readonly hostOptions: Pick<InProcessHostOptions, "locateError" | "hasRealFiles" | "rewriteLog">;
}

/**
 * Evaluates the module, checks its exports and parses its arguments. Then evaluates it once more, to check that it can
 * be evaluated repeatedly.
 *
 * @param dataDirectory - the `GLOMERS_DATA_DIR` that packages see as they load. It must outlive the runs.
 * @throws {InvalidValue} if the module throws, exports no server or rejects its arguments
 * @throws {NeedsIsolation} if only a repeated evaluation throws
 */
export async function loadServer(built: ServerProgram, dataDirectory?: string): Promise<LoadedProgram> {
  Object.assign(process.env, built.env);
  if (dataDirectory !== undefined) process.env.GLOMERS_DATA_DIR = dataDirectory;
  const { program, compileModules, exports } = await evaluateAndRebuild(built);
  const evaluate = compileModules();
  const getServer = await configureServer(exports, program.args, program.env).catch((error: unknown) => {
    throw error instanceof InvalidServer ? new InvalidValue(error.message) : error;
  });
  await ignoreUncaught(async () => {
    if (built.hasRealFiles) selectDataDirectory("second evaluation");
    const second = await evaluateOutsideRun(evaluate);
    getServer(second.exports);
  }).catch((error: unknown) => {
    throw describeRepeatError(error);
  });

  const { hasRealFiles } = program;
  const server: CheckedServer = {
    program,
    compileModules,
    getServer,
    nodeClass: await importNodeClass(program),
    hostOptions: {
      locateError: createErrorLocator(program.root),
      hasRealFiles,
      ...(hasRealFiles && { rewriteLog: restorePaths }),
    },
  };
  return {
    prepareRun: (_options, omitsSourceLines) => prepareRun(server, evaluate, omitsSourceLines),
    prepareRecording: (_options, recorder) => prepareRecording(server, recorder),
    describeStack: () => new SourceLocator(built.modules).formatFrames().slice(0, MAX_PRINTED_FRAMES),
    watchRealIo: (onFound) => watchRealIo(built, onFound),
    cleanUpRun: removeDataDirectories,
  };
}

function prepareRun(server: CheckedServer, evaluate: Evaluate, omitsSourceLines: boolean): CreateNodes {
  const { program, nodeClass, hostOptions } = server;
  const createLocator = (node: Node) => createSenderLocator(node, program.root);
  const module: ServerModule = {
    nodeClass,
    instantiate: (running) => instantiate(server, running, evaluate),
  };
  return (onStep) => {
    const guard = observeSteps(program, ({ name }) => onStep(name));
    return withoutFiles(
      inVirtualTime(module, { guard, ...hostOptions, ...(!omitsSourceLines && { createLocator }) }),
    );
  };
}

/** Instruments the modules on demand, so that other runs have no recording overhead. */
async function prepareRecording(server: CheckedServer, recorder: Recorder): Promise<CreateNodes> {
  const { program, nodeClass, hostOptions } = server;
  const { instrumentModule, instrumentProgram } = await import("../record/instrument-program.ts");
  const locator = new SourceLocator(program.modules);
  const transformLate = (module: CompiledModule): CompiledModule => {
    locator.addLateModule(module);
    return instrumentModule(module);
  };
  const evaluate = server.compileModules({ modules: instrumentProgram(program.modules), transformLate });
  const createLocator = (node: Node) => createSenderLocator(node, program.root);

  return (onStep) =>
    withoutFiles((environmentOptions) => {
      const recordersByNode = new Map<RunningNode, ScriptRecorder>();
      function instantiateRecorded(running: RunningNode): Server | Promise<Server> {
        const system = { node: running.name, now: () => environment.clock.now() };
        const nodeRecorder = recorder.addProcess(system, (log) => new ScriptRecorder(log, locator));
        recordersByNode.set(running, nodeRecorder);
        const hooks = createHooks(() => nodeRecorder);
        const setup = instantiate(server, running, evaluate, hooks);
        if (setup instanceof Promise) return setup.then((loaded) => recordInput(loaded, nodeRecorder));
        return recordInput(setup, nodeRecorder);
      }
      const guard = observeSteps(program, (running) => {
        onStep(running.name);
        recordersByNode.get(running)?.beginTurn();
      });
      const module: ServerModule = { nodeClass, instantiate: instantiateRecorded };
      const environment = inVirtualTime(module, { ...hostOptions, guard, createLocator })(environmentOptions);
      return environment;
    });
}

/**
 * Evaluates the module for a node that is starting. Returns a promise only if there is a top-level `await`.
 */
function instantiate(
  { getServer }: CheckedServer,
  running: RunningNode,
  evaluate: Evaluate,
  recordingHooks?: object,
): Server | Promise<Server> {
  noteNodeStart(running.name);
  const instance = evaluate(running, recordingHooks);
  if (!(instance instanceof Promise)) return getServer(instance.exports);
  ignoreRealIoDuring(instance);
  return instance.then((loaded) => getServer(loaded.exports));
}

function withoutFiles(environment: CreateEnvironment): Nodes {
  return { environment, listFiles: () => [], getIoReach: () => "none" };
}

/**
 * Evaluates the server. If it rewrote one of its own modules meanwhile, rebuilds and evaluates it again,
 * because the first build read the original files.
 */
async function evaluateAndRebuild(built: ServerProgram): Promise<EvaluatedProgram> {
  const files = new LoadedFiles();
  // Hold back an error, because a stale module may have caused it.
  const [first] = await Promise.allSettled([evaluateProgram(built, files)]);
  if (!(built.hasRealFiles && files.hasRewrittenModule(built))) {
    if (first.status === "fulfilled") return first.value;
    throw await describeLoadError(built, first.reason);
  }
  const { rebuildServer } = await import("./rebuild-server.ts");
  const rebuilt = await rebuildServer(built, files);
  return evaluateProgram(rebuilt, files).catch(async (error: unknown) => {
    throw first.status === "fulfilled" ? describeRepeatError(error) : await describeLoadError(rebuilt, error);
  });
}

async function evaluateProgram(program: ServerProgram, files: LoadedFiles): Promise<EvaluatedProgram> {
  const compileModules = await prepareCompiler(program, files);
  const { exports } = await evaluateOutsideRun(compileModules({ recordsFiles: program.hasRealFiles }));
  return { program, compileModules, exports };
}

async function importNodeClass({ modules: [entry] }: ServerProgram): Promise<typeof Node | undefined> {
  const file = entry === undefined ? null : findOwnLibrary(entry.path, "");
  if (file === null) return undefined;
  const library: { readonly Node: typeof Node } = await import(pathToFileURL(file).href);
  return library.Node;
}

/** Evaluates the module with the real clock and stdout, and cancels its timers once it has loaded. */
async function evaluateOutsideRun(evaluate: Evaluate): Promise<{ readonly exports: unknown }> {
  const timers: NodeJS.Timeout[] = [];
  const globals = simulatedGlobals({
    now: () => performance.now(),
    wallTime: Date.now,
    random: Math.random,
    setTimer(delayMs, callback) {
      const timer = setTimeout(callback, delayMs);
      timers.push(timer);
      return { cancel: () => clearTimeout(timer) };
    },
    log() {},
  });
  try {
    return await evaluate({ globals, print: (stream, text) => void process[stream].write(`${text}\n`) });
  } finally {
    for (const timer of timers) clearTimeout(timer);
  }
}

/**
 * Keeps uncaught errors during `work`, such as "port already in use", from killing the thread. We do not
 * throw `NeedsIsolation` for these errors. A node just logs them and continues, and isolation would not make
 * the port available.
 */
async function ignoreUncaught(work: () => Promise<void>): Promise<void> {
  const ignore = (): void => {};
  process.on("uncaughtException", ignore);
  try {
    await work();
  } finally {
    // Node reports a rejection as unhandled only after all microtasks.
    await new Promise((resolve) => setImmediate(resolve));
    process.off("uncaughtException", ignore);
  }
}

function describeRepeatError(error: unknown): NeedsIsolation {
  return new NeedsIsolation(restorePaths(error instanceof Error ? error.message : String(error)));
}

async function describeLoadError(program: ServerProgram, error: unknown): Promise<InvalidValue> {
  if (error instanceof LateCompileError) {
    const readCopy = (path: string): Buffer => readFileSync(findInCopy(path));
    return withFileReader(readCopy, () =>
      createSyntaxError(error.file, error.cause, program.modules[0]?.path),
    );
  }
  const stack = restorePaths(error instanceof Error ? (error.stack ?? error.message) : String(error));
  const advice = adviseOnImport(stack);
  return advice === null ? createLoadError(program, error, stack) : new InvalidValue(advice);
}

/**
 * Returns a guard that selects a node's data directory, and calls `onStep`, whenever that node is about to
 * run.
 */
function observeSteps({ hasRealFiles }: ServerProgram, onStep: (node: RunningNode) => void): NodeGuard {
  return {
    ...nodeGuard,
    runAsNode(node, work, claimError) {
      if (hasRealFiles) selectDataDirectory(node.name);
      onStep(node);
      return nodeGuard.runAsNode(node, work, claimError);
    },
  };
}
