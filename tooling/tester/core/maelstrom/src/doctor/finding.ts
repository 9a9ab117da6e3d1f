/** The result of one of the doctor's checks, and the commands that fix a problem. */
import type { Machine } from "./machine.ts";

export interface DoctorResult {
  /** The name of the check, such as "Java" or "disk". */
  readonly check: string;
  /** `failed`: a requirement is missing. `warning`: runs work, but with limitations. */
  readonly state: "ok" | "warning" | "failed";
  /** The observation, as a sentence without a full stop. */
  readonly what: string;
  /** The effect of the problem, or advice. Null if there is no problem or its effect is obvious. */
  readonly consequence: string | null;
  /** Commands that fix the problem, with the one for the user's system first. */
  readonly remedies: readonly Remedy[];
}

export interface Remedy {
  /** Null if the command works on every system. */
  readonly system: System | null;
  readonly command: string;
}

export type Problem = Pick<DoctorResult, "what"> & Partial<Pick<DoctorResult, "consequence" | "remedies">>;

export function ok(check: string, what: string): DoctorResult {
  return { check, state: "ok", what, consequence: null, remedies: [] };
}

export function warning(check: string, problem: Problem): DoctorResult {
  return { ...ok(check, problem.what), ...problem, state: "warning" };
}

export function failed(check: string, problem: Problem): DoctorResult {
  return { ...ok(check, problem.what), ...problem, state: "failed" };
}

export function onAnySystem(command: string): readonly Remedy[] {
  return [{ system: null, command }];
}

/** The command that installs a package, by system. */
const INSTALL_COMMANDS = {
  Debian: "sudo apt-get install",
  Fedora: "sudo dnf install",
  macOS: "brew install",
  Nix: "nix-shell -p",
};

export type System = keyof typeof INSTALL_COMMANDS;

const SYSTEMS: readonly System[] = ["Debian", "Fedora", "macOS", "Nix"];

/**
 * Lists the command that installs a package on each system, with the user's system first.
 *
 * @param packages - the package's name, or its name on each system if these differ
 */
export function installCommands(
  packages: string | Readonly<Record<System, string>>,
  userSystem: System | null,
): readonly Remedy[] {
  return SYSTEMS.toSorted((a, b) => Number(b === userSystem) - Number(a === userSystem)).map((system) => ({
    system,
    command: `${INSTALL_COMMANDS[system]} ${typeof packages === "string" ? packages : packages[system]}`,
  }));
}

/** Detects the user's system, or the one that it derives from. Returns null for any other system. */
export async function detectSystem(machine: Pick<Machine, "platform" | "readHead">): Promise<System | null> {
  if (machine.platform === "darwin") return "macOS";
  const bytes = await machine.readHead("/etc/os-release", 8192);
  const text = Buffer.from(bytes ?? []).toString("utf8");
  // `ID` names the distribution, and `ID_LIKE` lists related ones, closest first.
  const readField = (key: string): string =>
    new RegExp(`^${key}=(["']?)(.*)\\1\\s*$`, "m").exec(text)?.[2]?.toLowerCase() ?? "";
  for (const name of [readField("ID"), ...readField("ID_LIKE").split(/\s+/)]) {
    if (["debian", "ubuntu"].includes(name)) return "Debian";
    if (["fedora", "rhel", "centos"].includes(name)) return "Fedora";
    if (name === "nixos") return "Nix";
  }
  return null;
}
