/** For the main thread: builds programs, and runs them in worker threads. */

export { findCacheFolder } from "./build-cache.ts";
export { locateBundledScript } from "./bundled-script.ts";
export { CompileError } from "./compile-error.ts";
export { isBeingDebugged } from "./debugger.ts";
export { findFolderWith, readProgramFile, readSource, toUserPath } from "./files.ts";
export { buildNativeProgram } from "./go/build/native-build.ts";
export { findGoPackage, isGoProgram } from "./go/build/target.ts";
export { GO_DOWNLOAD_URL, MIN_GO_MINOR_VERSION } from "./go/build/toolchain.ts";
export type { LoadableGoProgram } from "./go/program.ts";
export type { IoReach } from "./host/io-reach.ts";
export { findAliasedImport } from "./javascript/build/find-alias.ts";
export {
  chooseOtherRuntime,
  identifyOtherRuntime,
  readRuntimeSigns,
} from "./javascript/build/other-runtime.ts";
export { findProgramFolder } from "./javascript/build/program-folder.ts";
export { readTopLevel } from "./javascript/compile/top-level.ts";
export {
  type CompilerOutput,
  findCompilerOutput,
  listAliases,
  listConfigFiles,
  type TsconfigCache,
} from "./javascript/compile/tsconfig.ts";
export type { JavaScriptProgram, OtherRuntime } from "./javascript/run/program.ts";
export { LoadError, NeedsIsolation } from "./load-errors.ts";
export type { LoadableProgram } from "./loadable-program.ts";
export type { LoadedProgram } from "./loaded-program.ts";
export { isPythonProgram, planPythonStart } from "./python/build/start.ts";
export type { PythonProgram } from "./python/program.ts";
export type { RustBuild } from "./rust/build/describe-program.ts";
export type { RustProgram } from "./rust/program.ts";
export { type RunSelfTest, SELF_TEST_ARGUMENTS } from "./self-test.ts";
export { createErrorLocator } from "./server/error-locator.ts";
export type { ServerProgram } from "./server/program.ts";
export { createSenderLocator, type SourceRoot } from "./server/sender-locator.ts";
export { TEMPLATE_LIBRARY_OPENING } from "./template-library.ts";
export { createUnsupportedError } from "./unsupported.ts";
export { readWorkerLimits } from "./worker/limits.ts";
export { digestRun, type RecordingRequest } from "./worker/record-run.ts";
export { type CopyProject, getUserDirectory, returnToUserDirectory } from "./worker/scratch-directory.ts";
export { type JobListener, SimulationWorker, type WorkerOptions } from "./worker/simulation-worker.ts";
export { type PoolOptions, takeServerWorker, WorkerPool } from "./worker/worker-pool.ts";
