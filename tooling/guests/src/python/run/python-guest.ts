/** Runs an unchanged Python program as a guest: each node is a process, forked from one that has loaded the runner. */
import { getOrAdd } from "@gossip-glomers/history";
import type { CreateGuest } from "../../host/guest.ts";
import { ForkServer } from "../../process/fork-server.ts";
import { ProcessGuest } from "../../process/process-guest.ts";
import type { Recorder } from "../../record/recorder.ts";
import type { PythonProgram } from "../program.ts";
import { Compiler } from "../record/compiler.ts";
import { PythonInstrumentation } from "../record/instrumentation.ts";
import { RUNNER_ARGS } from "../runner.ts";

export interface LoadedPython {
  /** Called once per run. With a `maxPauseMs` of 0, no thread is preempted. */
  prepareRun(maxPauseMs: number, recorder?: Recorder): CreateGuest;
}

export function loadPython(program: PythonProgram): LoadedPython {
  const compiler = new Compiler(program);
  const servers = new Map<string, ForkServer>();
  return {
    prepareRun: (maxPauseMs, recorder) => (system) => {
      const isRecording = recorder !== undefined;
      const hashSeed = 1 + (Number(system.node.replace(/\D/g, "")) % 2);
      const server = getOrAdd(servers, `${hashSeed} ${isRecording}`, () =>
        startServer(program, hashSeed, isRecording),
      );
      const instrumentation = new PythonInstrumentation(system, { program, compiler, maxPauseMs, recorder });
      return new ProcessGuest(
        system,
        server.fork(system.random.split("chance").integer(2 ** 32)),
        instrumentation,
      );
    },
  };
}

function startServer(program: PythonProgram, hashSeed: number, isRecording: boolean): ForkServer {
  const { interpreter, entry, args, root, directory } = program;
  const target = entry.kind === "script" ? { script: entry.path } : { module: entry.name };
  const settings = JSON.stringify({ ...target, args, root, isRecording });
  const env = { ...program.environment, ...program.env, PYTHONHASHSEED: String(hashSeed) };
  return new ForkServer({ command: [interpreter, ...RUNNER_ARGS, "serve", settings], directory, env });
}
