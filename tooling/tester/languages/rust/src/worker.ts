/**
 * Loads a built Rust program into a worker thread. A fork server loads the shim, and then forks one process
 * per node.
 */

import type { TestOptions } from "@gossip-glomers/engine";
import { asProcesses, type CreateNodes, type LoadedProgram } from "@gossip-glomers/host/loaded-program";
import type { ForkServer, ServerCommand } from "@gossip-glomers/host/process/fork-server";
import { createIdentities } from "@gossip-glomers/host/process/identities";
import { DATA_DIRECTORY, LockstepProcess } from "@gossip-glomers/host/process/lockstep-process";
import { ProtocolError, readString } from "@gossip-glomers/host/process/protocol";
import { ServerPool } from "@gossip-glomers/host/process/server-pool";
import { SharedCore } from "@gossip-glomers/host/process/shared-core";
import type { Recorder } from "@gossip-glomers/host/record/recorder";
import type { SimulatedSystem } from "@gossip-glomers/host/simulation/simulated-process";
import type { RustProgram } from "./program.ts";
import { FrameTable } from "./record/frames.ts";
import { RustInstrumentation } from "./record/instrumentation.ts";
import { SourceReader } from "./record/senders.ts";
import { StatementTable } from "./record/statements.ts";

export type Program = RustProgram;

/**
 * What the shim reports in addition to messages. Each level adds to the previous level, and runs more slowly.
 */
type Detail = "none" | "senders" | "blocks";

export function loadProgram(program: RustProgram): LoadedProgram {
  const { directory } = program;
  const servers = new ServerPool();
  // A separate server resolves addresses and pins runs to a CPU core. It never forks nodes, so its
  // allocations cannot affect node memory.
  const getSideServer = (): ForkServer => servers.get("side", () => describeServer(program, "none"));
  const frames = new FrameTable(program, (offset) => describeOffset(getSideServer(), offset));
  const reader = new SourceReader(program.sources.values());
  const statements = new StatementTable();

  function prepareNodes({ preemptMs }: TestOptions, detail: Detail, recorder?: Recorder): CreateNodes {
    const chooseIdentity = createIdentities();
    const core = new SharedCore(getSideServer);
    function createProcess(system: SimulatedSystem, onStep: (node: string) => void): LockstepProcess {
      const server = servers.get(detail, () => describeServer(program, detail));
      const identity = chooseIdentity(system);
      const instrumentation = new RustInstrumentation(system, {
        frames,
        reader,
        statements,
        maxPauseMs: preemptMs ?? 0,
        recorder,
        countStep: () => onStep(system.node),
      });
      const fork = () => server.fork(identity);
      return new LockstepProcess(system, { fork, instrumentation, directory, core });
    }
    return (onStep) => asProcesses((system) => createProcess(system, onStep))(onStep);
  }

  return {
    prepareRun: (options, omitsSourceLines) => prepareNodes(options, omitsSourceLines ? "none" : "senders"),
    ...(program.hasHooks && {
      prepareRecording: async (options, recorder) => prepareNodes(options, "blocks", recorder),
    }),
    describeStack: () => [],
    close: () => servers.close(),
  };
}

/** The shim reads its environment variables in `settings.rs`, and hides them from the program. */
function describeServer(program: RustProgram, detail: Detail): ServerCommand {
  const { executable, args } = program;
  const env = {
    TZ: "UTC",
    ...program.environment,
    ...program.env,
    GLOMERS_DATA_DIR: DATA_DIRECTORY,
    LD_PRELOAD: program.shim,
    GLOMERS_SHIM_SENDERS: detail === "none" ? "0" : "1",
    GLOMERS_SHIM_RECORDS: detail === "blocks" ? "1" : "0",
  };
  return { executable, args, directory: program.workingDirectory ?? program.directory, env };
}

/** Returns std's backtrace for one return address in the executable. */
function describeOffset(server: ForkServer, offset: number): string {
  const [effect] = server.ask(`describe ${offset}`);
  if (effect?.[0] !== "symbols") throw new ProtocolError("the server has not described an address");
  return Buffer.from(readString(effect, 1), "latin1").toString("utf8");
}
