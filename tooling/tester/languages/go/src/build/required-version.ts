/**
 * Finds the Go version that a program requires. Go releases before 1.21 do not enforce this requirement, and
 * try to compile anyway.
 */

import { existsSync } from "node:fs";
import { readProgramFile } from "@gossip-glomers/host/files/read-sources";
import type { GoPackage } from "./project.ts";
import type { GoToolchain } from "./toolchain.ts";

export interface VersionRequirement {
  /** Where the requirement comes from, such as "its go.mod". */
  readonly source: string;
  readonly minorVersion: number;
}

/**
 * Returns the highest Go version that the workspace or any module requires. Returns null if the toolchain is
 * new enough.
 */
export function findUnmetRequirement(
  toolchain: GoToolchain,
  packages: readonly GoPackage[],
): VersionRequirement | null {
  const { GOMOD = "", GOWORK = "" } = toolchain.settings;
  // Read these files directly, because an old Go cannot parse a version such as 1.23.0.
  const requirements: VersionRequirement[] = [
    { source: "its go.mod", minorVersion: readGoDirective(GOMOD) },
    { source: "its go.work", minorVersion: readGoDirective(GOWORK) },
  ];
  for (const { Module } of packages) {
    if (Module?.GoVersion === undefined) continue;
    const minorVersion = Number(/^1\.(\d+)/.exec(Module.GoVersion)?.[1] ?? 0);
    requirements.push({ source: `the module ${Module.Path}`, minorVersion });
  }
  const highest = requirements.reduce((best, next) => (next.minorVersion > best.minorVersion ? next : best));
  return highest.minorVersion > toolchain.minorVersion ? highest : null;
}

/**
 * Returns the minor version in the file's `go` directive, or 0 if there is no file. Go reports a missing
 * file's path as "off" or as the null device.
 */
function readGoDirective(path: string): number {
  if (!/\.(mod|work)$/.test(path) || !existsSync(path)) return 0;
  return Number(/^go\s+1\.(\d+)/m.exec(readProgramFile(path))?.[1] ?? 0);
}
