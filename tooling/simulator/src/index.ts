export {
  classifyError,
  parseReply,
} from "./client/call.ts";
export { RpcTimeout } from "./client/network-client.ts";
export type { Clock } from "./clock/clock.ts";
export { VirtualClock } from "./clock/virtual-clock.ts";
export { type GoProgram, loadGoProgram } from "./host/guest/go/go-guest.ts";
export { checkRacesAndLocks } from "./host/guest/go/hooks-host.ts";
export { HOST_CALLS, HOST_EVENTS } from "./host/guest/go/host-calls.ts";
export { compileWasm, type WasmModule } from "./host/guest/go/webassembly.ts";
export { type CreateGuest, type Guest, type GuestSystem, RunAborted } from "./host/guest/guest.ts";
export { GuestHost } from "./host/guest/guest-host.ts";
export type { Host, HostedNode } from "./host/host.ts";
export { InProcessHost, type NodeGuard } from "./host/in-process/in-process-host.ts";
export { simulatedGlobals } from "./host/in-process/simulated-globals.ts";
export type {
  Delays,
  Envelope,
  MessageScheduler,
  OutgoingMessage,
} from "./network/message.ts";
export { SimulatedNetwork } from "./network/simulated-network.ts";
export { SetupError } from "./run/cluster.ts";
export type {
  Observer,
  Progress,
  SimulationConfig,
  SimulationResult,
} from "./run/config.ts";
export { runSimulation } from "./run/run-simulation.ts";
export type { Script, ScriptedFault, ScriptedOperation } from "./run/script.ts";
export { attachServices } from "./service/attach-services.ts";
export * from "./workloads.ts";
