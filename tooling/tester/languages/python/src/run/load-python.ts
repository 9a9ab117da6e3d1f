/**
 * Runs an unmodified Python program in virtual time. A fork server loads the runner once, and then forks a
 * process for each node.
 */
import { isDeepStrictEqual } from "node:util";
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
import type { CreateProcess } from "@gossip-glomers/host/simulation/simulated-process";
import type { PythonProgram } from "../program.ts";
import { Compiler } from "../record/compiler.ts";
import { PythonInstrumentation } from "../record/instrumentation.ts";
import { RUNNER_ARGS } from "../runner.ts";
import { createHashSeeds } from "./hash-seeds.ts";

export interface LoadedPython {
  /** Called once per run. With a `maxPauseMs` of 0, no thread is preempted. */
  prepareRun(maxPauseMs: number, recorder?: Recorder): CreateProcess;
  describeStack(): readonly string[];
  /** Swaps in a new version of the program. Fork servers hold no user code, so they survive edits. */
  replace(program: PythonProgram): LoadedPython;
  /** Stops the fork servers. They also stop when the thread exits. */
  close(): void;
}

export function loadPython(program: PythonProgram): LoadedPython {
  return load(program, new Compiler(program), new ServerPool());
}

function load(program: PythonProgram, compiler: Compiler, servers: ServerPool): LoadedPython {
  const { directory } = program;
  const env = listVariables(program);
  const ownHashSeed = readHashSeed(env);

  function prepareRun(maxPauseMs: number, recorder?: Recorder): CreateProcess {
    const isRecording = recorder !== undefined;
    const chooseHashSeed = createHashSeeds();
    const chooseIdentity = createIdentities();
    let core: SharedCore | undefined;
    return (system) => {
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
    };
  }

  function replace(next: PythonProgram): LoadedPython {
    if (startsAlike(program, next) && servers.isIntact())
      return load(next, new Compiler(next, compiler), servers);
    servers.close();
    return loadPython(next);
  }

  return {
    prepareRun,
    describeStack: () => describeProcessStack(directory),
    replace,
    close: () => servers.close(),
  };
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
