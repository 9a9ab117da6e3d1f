/**
 * Loads a built Python program into a worker thread. A fork server loads the runner once, and then forks a
 * process for each node.
 */
import { isDeepStrictEqual } from "node:util";
import type { TestOptions } from "@gossip-glomers/engine";
import type { LoadableProgram } from "@gossip-glomers/host/loadable-program";
import { asProcesses, type CreateNodes, type LoadedProgram } from "@gossip-glomers/host/loaded-program";
import type { ServerCommand } from "@gossip-glomers/host/process/fork-server";
import { createIdentities } from "@gossip-glomers/host/process/identities";
import {
  DATA_DIRECTORY,
  describeProcessStack,
  LockstepProcess,
} from "@gossip-glomers/host/process/lockstep-process";
import { ServerPool } from "@gossip-glomers/host/process/server-pool";
import { SharedCore } from "@gossip-glomers/host/process/shared-core";
import type { Recorder } from "@gossip-glomers/host/record/recorder";
import { createHashSeeds } from "./hash-seeds.ts";
import type { PythonProgram } from "./program.ts";
import { Compiler } from "./record/compiler.ts";
import { PythonInstrumentation } from "./record/instrumentation.ts";
import { RUNNER_ARGS } from "./runner.ts";

export type Program = PythonProgram;

export function loadProgram(program: PythonProgram): LoadedProgram {
  return load(program, new Compiler(program), new ServerPool());
}

function load(program: PythonProgram, compiler: Compiler, servers: ServerPool): LoadedProgram {
  const { directory } = program;
  const env = listVariables(program);
  const ownHashSeed = readHashSeed(env);

  function prepareNodes({ preemptMs }: TestOptions, recorder?: Recorder): CreateNodes {
    const maxPauseMs = preemptMs ?? 0;
    const isRecording = recorder !== undefined;
    const chooseHashSeed = createHashSeeds();
    const chooseIdentity = createIdentities();
    let core: SharedCore | undefined;
    return asProcesses((system) => {
      const hashSeed = ownHashSeed ?? chooseHashSeed(system);
      const describeCommand = () =>
        describeServer(program, { ...env, PYTHONHASHSEED: hashSeed }, isRecording);
      const getServer = () => servers.get(`${hashSeed} ${isRecording}`, describeCommand);
      const server = getServer();
      const identity = chooseIdentity(system);
      const instrumentation = new PythonInstrumentation(system, { program, compiler, maxPauseMs, recorder });
      core ??= new SharedCore(getServer);
      const fork = () => server.fork(identity);
      return new LockstepProcess(system, { fork, instrumentation, directory, core });
    });
  }

  /** Fork servers hold no user code, so they survive edits. */
  function replace(next: LoadableProgram): LoadedProgram | null {
    if (!isPython(next)) return null;
    if (startsAlike(program, next) && servers.isIntact())
      return load(next, new Compiler(next, compiler), servers);
    servers.close();
    return loadProgram(next);
  }

  return {
    prepareRun: (options) => prepareNodes(options),
    prepareRecording: async (options, recorder) => prepareNodes(options, recorder),
    describeStack: () => describeProcessStack(directory),
    replace,
    close: () => servers.close(),
  };
}

function isPython(program: LoadableProgram): program is PythonProgram {
  return program.language === "python";
}

function startsAlike(first: PythonProgram, second: PythonProgram): boolean {
  const describe = (program: PythonProgram) => [
    program.setup,
    describeServer(program, listVariables(program), false),
  ];
  return first.setup !== undefined && isDeepStrictEqual(describe(first), describe(second));
}

function listVariables({ environment, env }: PythonProgram): NodeJS.ProcessEnv {
  return { TZ: "UTC", ...environment, ...env, GLOMERS_DATA_DIR: DATA_DIRECTORY };
}

/**
 * Returns the user's fixed `PYTHONHASHSEED`, or null. We keep that seed, because a correct program may rely
 * on it.
 */
function readHashSeed({ PYTHONHASHSEED: seed = "" }: NodeJS.ProcessEnv): string | null {
  return seed === "" || seed === "random" ? null : seed;
}

/** Builds the fork server's command. The last argument is JSON for `settings.py`. */
function describeServer(program: PythonProgram, env: NodeJS.ProcessEnv, isRecording: boolean): ServerCommand {
  const { interpreter, entry, args, root } = program;
  const directory = program.workingDirectory ?? program.directory;
  const target = entry.kind === "script" ? { script: entry.path } : { module: entry.name };
  const settings = JSON.stringify({ ...target, args, root, isRecording });
  return { executable: interpreter, args: [...RUNNER_ARGS, "serve", settings], directory, env };
}
