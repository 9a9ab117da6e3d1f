/** The doctor's checks, in the order in which a user should fix their findings. */

import { shellQuote } from "@gossip-glomers/trace";
import { type Installation, installationVariable } from "../install/locate.ts";
import { defaultRelease, releaseNamed } from "../release.ts";
import { checkBin } from "./bin.ts";
import { type DoctorResult, detectSystem, failed, ok, onAnySystem, type Remedy, warning } from "./finding.ts";
import type { Machine } from "./machine.ts";
import { checkTools } from "./tools.ts";

/** Checks the Maelstrom installation and the programs that it needs. */
export async function examineMaelstrom(machine: Machine): Promise<readonly DoctorResult[]> {
  const maelstrom = await checkMaelstrom(machine);
  const location = machine.locateMaelstrom();
  if (location.found && location.installation.launcher.startsWith("/nix/store/")) {
    // The Nix package's launcher brings its own Java, and puts the other programs on the PATH.
    return [ok("Java, gnuplot, Graphviz, git", "come with the package of Nix"), maelstrom];
  }
  return [...(await checkTools(machine, await detectSystem(machine))), maelstrom];
}

/** Checks what every run needs: disk space and, if one is given, the node's program. */
export async function examineRuns(machine: Machine, bin: string | null): Promise<readonly DoctorResult[]> {
  return [...(bin === null ? [] : [await checkBin(bin, machine)]), await checkDisk(machine)];
}

async function checkMaelstrom(machine: Machine): Promise<DoctorResult> {
  const location = machine.locateMaelstrom();
  if (!location.found) {
    const remedies = location.reason === "absent" ? onAnySystem("glomers maelstrom install") : UNSET_VARIABLE;
    return failed("Maelstrom", { what: location.what, remedies });
  }
  const { installation } = location;
  const name = `${installation.version ?? "not a known release"}, ${installation.launcher}`;
  const { problem, checked } = await machine.inspect(installation);
  if (problem === null)
    return ok("Maelstrom", checked ? `${name}, intact` : `${name}, whose files cannot be verified`);
  const remedies = await suggestRepair(installation, machine);
  return failed("Maelstrom", { what: `${name}, is not intact: ${problem}`, remedies });
}

const UNSET_VARIABLE = onAnySystem(`unset ${installationVariable}`);

async function suggestRepair(
  { origin, version, launcher }: Installation,
  machine: Machine,
): Promise<readonly Remedy[]> {
  if (!(await machine.isExecutable(launcher))) return onAnySystem(`chmod +x ${shellQuote(launcher)}`);
  if (origin === "environment") return UNSET_VARIABLE;
  if (version === null || version === defaultRelease.version) return onAnySystem("glomers maelstrom install");
  // For an unknown version, only the user knows the checksum.
  const checksum = typeof releaseNamed(version, null) === "string" ? " --sha256 CHECKSUM" : "";
  return onAnySystem(`glomers maelstrom install --version ${version}${checksum}`);
}

const BYTES_PER_GB = 1e9;

/** A run stores tens of megabytes, or hundreds if it sends many messages. */
async function checkDisk(machine: Machine): Promise<DoctorResult> {
  const paths = [machine.directory, machine.temporaryDirectory];
  const free = await Promise.all(
    paths.map(async (path) => ({ path, bytes: (await machine.freeDisk(path)) ?? Infinity })),
  );
  const [fullest] = free.sort((a, b) => a.bytes - b.bytes);
  if (fullest === undefined || fullest.bytes === Infinity)
    return ok("disk", "the system does not report the free space");
  const what = `${formatGigabytes(fullest.bytes)} free for ${fullest.path}`;
  const consequence = "a run takes tens to hundreds of megabytes; delete old runs, or store them elsewhere";
  return checkCapacity(
    "disk",
    fullest.bytes,
    { minimum: 0.1 * BYTES_PER_GB, recommended: BYTES_PER_GB },
    { what, consequence },
  );
}

/** Checks the memory for Maelstrom. By default, a JVM limits its heap to a quarter of the memory. */
export function checkMemory(machine: Machine): DoctorResult {
  const { total, available } = machine.memory();
  const what = `${formatGigabytes(available)} of ${formatGigabytes(total)} available`;
  const consequence =
    "Maelstrom's JVM uses a quarter of the memory for its heap and needs it for long runs of kafka and transactions; " +
    "close other programs, or give the container more memory";
  return checkCapacity(
    "memory",
    available,
    { minimum: 0.5 * BYTES_PER_GB, recommended: 2 * BYTES_PER_GB },
    { what, consequence },
  );
}

function checkCapacity(
  check: string,
  bytes: number,
  { minimum, recommended }: { readonly minimum: number; readonly recommended: number },
  problem: { readonly what: string; readonly consequence: string },
): DoctorResult {
  if (bytes >= recommended) return ok(check, problem.what);
  return bytes < minimum ? failed(check, problem) : warning(check, problem);
}

function formatGigabytes(bytes: number): string {
  return `${(bytes / BYTES_PER_GB).toFixed(1)} GB`;
}
