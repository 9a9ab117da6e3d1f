/** Runs an unchanged Python program as a guest: each node is a process, forked from one that has loaded the runner. */
import type { CreateGuest } from "../../host/guest.ts";
import type { ServerCommand } from "../../process/fork-server.ts";
import { createIdentities } from "../../process/identities.ts";
import { DATA_DIRECTORY, describeProcessStack, ProcessGuest } from "../../process/process-guest.ts";
import { ServerPool } from "../../process/server-pool.ts";
import type { Recorder } from "../../record/recorder.ts";
import type { PythonProgram } from "../program.ts";
import { Compiler } from "../record/compiler.ts";
import { PythonInstrumentation } from "../record/instrumentation.ts";
import { RUNNER_ARGS } from "../runner.ts";
import { createHashSeeds } from "./hash-seeds.ts";

export interface LoadedPython {
  /** Called once per run. With a `maxPauseMs` of 0, no thread is preempted. */
  prepareRun(maxPauseMs: number, recorder?: Recorder): CreateGuest;
  describeStack(): readonly string[];
  /** Ends the fork servers. The end of the thread does that too. */
  close(): void;
}

export function loadPython(program: PythonProgram): LoadedPython {
  const { directory } = program;
  const compiler = new Compiler(program);
  const servers = new ServerPool();
  const env = { TZ: "UTC", ...program.environment, ...program.env, GLOMERS_DATA_DIR: DATA_DIRECTORY };
  const ownHashSeed = readHashSeed(env);

  function prepareRun(maxPauseMs: number, recorder?: Recorder): CreateGuest {
    const isRecording = recorder !== undefined;
    const chooseHashSeed = createHashSeeds();
    const chooseIdentity = createIdentities();
    return (system) => {
      const hashSeed = ownHashSeed ?? chooseHashSeed(system);
      const server = servers.get(`${hashSeed} ${isRecording}`, () =>
        describeServer(program, { ...env, PYTHONHASHSEED: hashSeed }, isRecording),
      );
      const identity = chooseIdentity(system);
      const instrumentation = new PythonInstrumentation(system, { program, compiler, maxPauseMs, recorder });
      return new ProcessGuest(system, { fork: () => server.fork(identity), instrumentation, directory });
    };
  }

  return { prepareRun, describeStack: () => describeProcessStack(directory), close: () => servers.close() };
}

/** Returns the hash seed that the user has fixed, on which a correct program may rely. */
function readHashSeed({ PYTHONHASHSEED: seed = "" }: NodeJS.ProcessEnv): string | null {
  return seed === "" || seed === "random" ? null : seed;
}

/** `settings.py` reads the last argument. */
function describeServer(program: PythonProgram, env: NodeJS.ProcessEnv, isRecording: boolean): ServerCommand {
  const { interpreter, entry, args, root } = program;
  const directory = program.workingDirectory ?? program.directory;
  const target = entry.kind === "script" ? { script: entry.path } : { module: entry.name };
  const settings = JSON.stringify({ ...target, args, root, isRecording });
  return { executable: interpreter, args: [...RUNNER_ARGS, "serve", settings], directory, env };
}
