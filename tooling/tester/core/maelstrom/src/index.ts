/**
 * Locates, checks and runs the real Maelstrom, and reads its output.
 *
 * The installer has a separate entry point. It is slow to load, installs signal handlers and patches `fs`,
 * none of which should affect other commands.
 */
export { checkMemory, examineMaelstrom, examineRuns } from "./doctor/examine.ts";
export { type DoctorResult, failed, ok, warning } from "./doctor/finding.ts";
export { type Machine, realMachine } from "./doctor/machine.ts";
export type { InstallOutcome, InstallRequest } from "./install/install.ts";
export { InstallError, type Progress as InstallProgress } from "./install/install-error.ts";
export {
  cacheFolder,
  type HostEnvironment,
  homeFolder,
  type Installation,
  installationVariable,
  locateMaelstrom,
} from "./install/locate.ts";
export { defaultRelease, releaseNamed } from "./release.ts";
export { type CommandLine, launcherArguments, parseDuration } from "./run/command-line.ts";
export { LaunchError, type LaunchExit, launch } from "./run/launch.ts";
export { StageWatch } from "./run/stages.ts";
export { prepareWorkingFolder } from "./run/working-folder.ts";
export { type RunLog, readRunLog } from "./run-store/log.ts";
export { listRunFolders } from "./run-store/run-folders.ts";
