export {
  classifyError,
  parseReply,
} from "./client/call.ts";
export { RpcTimeout } from "./client/network-client.ts";
export type { Clock } from "./clock/clock.ts";
export { VirtualClock } from "./clock/virtual-clock.ts";
export { listNemesisTurns } from "./generator/turns.ts";
export type { Host, HostedNode } from "./host/host.ts";
export {
  InProcessHost,
  type InProcessHostOptions,
  type NodeGuard,
  type RunningNode,
  type SenderLocator,
  type ServerModule,
} from "./host/in-process/in-process-host.ts";
export { GLOBAL_KINDS } from "./host/in-process/node-apis.ts";
export { simulatedGlobals } from "./host/in-process/simulated-globals.ts";
export { simulatedModules } from "./host/in-process/simulated-modules.ts";
export type { LibrarySettings } from "./host/library-settings.ts";
export { parseOutputLine } from "./host/node-output.ts";
export { type BaselineSend, listBaselineSends } from "./network/baseline.ts";
export type { Delays, Envelope, MessageScheduler } from "./network/message.ts";
export {
  createPin,
  PIN_REACH_NS,
  type Pin,
  PinMatcher,
  type PinnedNetwork,
} from "./network/pinned-network.ts";
export { SimulatedNetwork } from "./network/simulated-network.ts";
export { Jitter } from "./random/jitter.ts";
export { SetupError } from "./run/cluster.ts";
export type { Observer, Progress, SimulationConfig } from "./run/config.ts";
export type { FatalMistake } from "./run/early-end.ts";
export { runSimulation } from "./run/run-simulation.ts";
export type { Script, ScriptedFault, ScriptedOperation } from "./run/script.ts";
export { attachServices } from "./service/attach-services.ts";
export * from "./workloads.ts";
