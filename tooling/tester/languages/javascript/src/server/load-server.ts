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
import type { LoadedProgram, Nodes } from "@gossip-glomers/host/loaded-program";
import { findInCopy, restorePaths } from "@gossip-glomers/host/worker/current-copy";
import type { Node } from "@gossip-glomers/protocol";
import {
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

/** Is called whenever a node is about to run. */
type OnStep = (node: string) => void;

interface EvaluatedProgram {
  readonly program: ServerProgram;
  readonly compileModules: CompileModules;
  readonly exports: unknown;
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
  const selectDirectory = chooseDirectorySelector(built);
  if (dataDirectory !== undefined) process.env.GLOMERS_DATA_DIR = dataDirectory;
  const { program, compileModules, exports } = await evaluateAndRebuild(built);
  const evaluate = compileModules();
  const getServer = await configureServer(exports, program.args, program.env).catch((error: unknown) => {
    throw error instanceof InvalidServer ? new InvalidValue(error.message) : error;
  });
  await ignoreUncaught(async () => {
    selectDirectory("second evaluation");
    const second = await evaluateOutsideRun(evaluate);
    getServer(second.exports);
  }).catch((error: unknown) => {
    throw describeRepeatError(error);
  });

  function instantiate(running: RunningNode, load: Evaluate, hooks?: object): Server | Promise<Server> {
    noteNodeStart(running.name);
    const instance = load(running, hooks);
    if (!(instance instanceof Promise)) return getServer(instance.exports);
    ignoreRealIoDuring(instance);
    return instance.then((loaded) => getServer(loaded.exports));
  }
  const nodeClass = await importNodeClass(program);
  const createLocator = (node: Node) => createSenderLocator(node, program.root);
  const locateError = createErrorLocator(program.root);
  const { hasRealFiles } = program;
  const hostHooks = { locateError, hasRealFiles, ...(hasRealFiles && { rewriteLog: restorePaths }) };

  function createEnvironment(onStep: OnStep, omitsSourceLines: boolean): CreateEnvironment {
    return inVirtualTime(
      { nodeClass, instantiate: (running) => instantiate(running, evaluate) },
      {
        guard: observeSteps(selectDirectory, ({ name }) => onStep(name)),
        ...hostHooks,
        ...(!omitsSourceLines && { createLocator }),
      },
    );
  }

  return {
    prepareRun: (_options, omitsSourceLines) => (onStep) =>
      withoutFiles(createEnvironment(onStep, omitsSourceLines)),

    // Instrument the modules on demand, so that other runs have no recording overhead.
    async prepareRecording(_options, recorder) {
      const { instrumentModule, instrumentProgram } = await import("../record/instrument-program.ts");
      const locator = new SourceLocator(program.modules);
      const transformLate = (module: CompiledModule): CompiledModule => {
        locator.addLateModule(module);
        return instrumentModule(module);
      };
      const evaluateInstrumented = compileModules({
        modules: instrumentProgram(program.modules),
        transformLate,
      });
      return (onStep) =>
        withoutFiles((environmentOptions) => {
          const processes = new Map<RunningNode, ScriptRecorder>();
          const module: ServerModule = {
            nodeClass,
            instantiate(running) {
              const system = { node: running.name, now: () => environment.clock.now() };
              const process = recorder.addProcess(system, (log) => new ScriptRecorder(log, locator));
              processes.set(running, process);
              const hooks = createHooks(() => process);
              const server = instantiate(running, evaluateInstrumented, hooks);
              if (server instanceof Promise) return server.then((loaded) => recordInput(loaded, process));
              return recordInput(server, process);
            },
          };
          const guard = observeSteps(selectDirectory, (running) => {
            onStep(running.name);
            processes.get(running)?.beginTurn();
          });
          const environment = inVirtualTime(module, { ...hostHooks, guard, createLocator })(
            environmentOptions,
          );
          return environment;
        });
    },

    describeStack: () => new SourceLocator(built.modules).formatFrames().slice(0, MAX_PRINTED_FRAMES),
    watchRealIo: (onFound) => watchRealIo(built, onFound),
    cleanUpRun: removeDataDirectories,
  };
}

function withoutFiles(environment: CreateEnvironment): Nodes {
  return { environment, listFiles: () => [], getIoReach: () => "none" };
}

/** The build read the original files, so this rebuilds a server that rewrites one of its modules in the copy. */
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

function chooseDirectorySelector(program: ServerProgram): OnStep {
  return program.hasRealFiles ? selectDataDirectory : () => {};
}

function observeSteps(selectDirectory: OnStep, onStep: (node: RunningNode) => void): NodeGuard {
  return {
    ...nodeGuard,
    runAsNode(node, work, claimError) {
      selectDirectory(node.name);
      onStep(node);
      return nodeGuard.runAsNode(node, work, claimError);
    },
  };
}
