/**
 * Checks an interpreter's version before the self-test. A new CPython release could break our runner, because
 * the runner replaces the private `_thread` module. Most releases work, so we accept newer versions and let
 * the self-test decide.
 */
import { createUnsupportedError } from "@gossip-glomers/host/unsupported";
import TESTED from "../tested-versions.json" with { type: "json" };

export interface PythonKind {
  readonly implementation: string;
  readonly version: readonly [major: number, minor: number, patch: number];
  readonly isFreeThreaded: boolean;
}

/** @throws {NeedsRealTime} */
export function assertSupported({ implementation, version, isFreeThreaded }: PythonKind): void {
  const [major, minor] = version;
  const release = `${major}.${minor}`;
  const isTooOld = compareReleases(release, TESTED.oldest) < 0;
  if (implementation === "CPython" && !isTooOld && !isFreeThreaded) return;
  const supported = `CPython ${TESTED.oldest} or newer`;
  const found = `${isFreeThreaded ? "free-threaded " : ""}${implementation} ${release}`;
  throw createUnsupportedError(`Virtual time needs ${supported} with the GIL, and this is ${found}.`);
}

/** @param version - such as `3.12.1` */
export function explainFailedSelfTest(version: string, executable: string): string {
  const failure = `Virtual time has failed its self-test with Python ${version} (${executable})`;
  if (compareReleases(version, TESTED.newest) <= 0) return `${failure}.`;
  return `${failure}, and was tested only up to ${TESTED.newest}.`;
}

/** Compares the major and the minor version, and ignores the patch. */
function compareReleases(left: string, right: string): number {
  const [leftMajor = 0, leftMinor = 0] = left.split(".").map(Number);
  const [rightMajor = 0, rightMinor = 0] = right.split(".").map(Number);
  return leftMajor - rightMajor || leftMinor - rightMinor;
}
