/** The parts that need Node.js: child processes, real time, and the guard on globals. */
export { WallClock } from "./clock/wall-clock.ts";
export { currentNode, leaveNodeContext } from "./host/in-process/node-context.ts";
export { bindContext, muteNodeConsole, nodeGuard, redirectBuiltins } from "./host/in-process/node-guard.ts";
export { deleteAfterExit } from "./host/process/cleanup-shell.ts";
export {
  adoptGroup,
  killGroup,
  killMarked,
  markNodes,
  reapNodes,
  signalGroup,
} from "./host/process/process-groups.ts";
export { ProcessHost, type ProcessHostOptions } from "./host/process/process-host.ts";
export { isExecFormatError, resolveProgram } from "./host/process/resolve-program.ts";
export { RunFolders } from "./host/process/run-folders.ts";
