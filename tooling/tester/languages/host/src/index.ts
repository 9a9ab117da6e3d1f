/** The virtual host and the Go WebAssembly runtime. Nothing here depends on Node. */
export { type GoProgram, loadGoProgram } from "./go/run/go-instance.ts";
export { asSimulatedProcesses } from "./host/environment.ts";
export type { CreateProcess, SimulatedProcess, SimulatedSystem } from "./host/simulated-process.ts";
