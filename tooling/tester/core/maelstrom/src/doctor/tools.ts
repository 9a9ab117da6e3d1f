/** Checks the programs that Maelstrom and its launcher depend on. */
import { join } from "node:path";
import {
  type DoctorResult,
  failed,
  installCommands,
  ok,
  onAnySystem,
  type System,
  warning,
} from "./finding.ts";
import type { Machine } from "./machine.ts";

interface Tool {
  readonly check: string;
  readonly program: string;
  readonly versionFlag: string;
  readonly packages: Parameters<typeof installCommands>[0];
  readonly consequence: string;
  readonly isRequired?: boolean;
}

const TOOLS: readonly Tool[] = [
  {
    check: "bash",
    program: "bash",
    versionFlag: "--version",
    packages: "bash",
    consequence: "Maelstrom's launcher is a bash script",
    isRequired: true,
  },
  {
    check: "gnuplot",
    program: "gnuplot",
    versionFlag: "--version",
    packages: { Debian: "gnuplot-nox", Fedora: "gnuplot", macOS: "gnuplot", Nix: "gnuplot" },
    consequence:
      "without it, Maelstrom cannot draw its graphs, and the verdict of a good run is unknown (exit code 2)",
  },
  {
    check: "Graphviz",
    program: "dot",
    versionFlag: "-V",
    packages: "graphviz",
    consequence: "without it, there are no diagrams of the cycles that make transactions invalid",
  },
  {
    check: "git",
    program: "git",
    versionFlag: "--version",
    packages: "git",
    consequence: "nixpkgs lists it as a runtime dependency of Maelstrom",
  },
];

export async function checkTools(
  machine: Machine,
  userSystem: System | null,
): Promise<readonly DoctorResult[]> {
  return Promise.all([
    checkJava(machine, userSystem),
    ...TOOLS.map((tool) => checkTool(tool, machine, userSystem)),
  ]);
}

async function checkTool(tool: Tool, machine: Machine, userSystem: System | null): Promise<DoctorResult> {
  const { check, program, versionFlag, packages, consequence, isRequired = false } = tool;
  const path = await machine.which(program);
  const result = path === null ? null : await machine.run(path, [versionFlag]);
  const { code = null, text = "" } = result ?? {};
  // `gnuplot 5.4 patchlevel 4`, `dot - graphviz version 2.43.0 (0)`, `git version 2.39.5`
  const version = /\d+\.[\d.]*\d/.exec(text)?.[0];
  if (path !== null && code === 0) return ok(check, version === undefined ? path : `${version}, ${path}`);
  const what =
    path === null
      ? `there is no ${program} on the PATH`
      : `${path} ${versionFlag} fails${describeFailure(text, code)}`;
  const problem = { what, consequence, remedies: installCommands(packages, userSystem) };
  return isRequired ? failed(check, problem) : warning(check, problem);
}

/** The end of the sentence "… fails": the first line of output, or else the exit code. */
function describeFailure(output: string, code: number | null): string {
  const [firstLine] = output.trim().split("\n");
  if (firstLine) return `: ${firstLine}`;
  return code === null ? "" : ` with exit code ${code}`;
}

/** Maelstrom's class files have version 55, so they need Java 11, whatever its README says. */
const MIN_JAVA_VERSION = 11;
const JAVA_PACKAGES = {
  Debian: "default-jre-headless",
  Fedora: "java-headless",
  macOS: "--cask temurin",
  Nix: "jdk",
};

export async function checkJava(machine: Machine, userSystem: System | null): Promise<DoctorResult> {
  const path = await machine.which("java");
  const version = path === null ? null : await queryJavaVersion(path, machine);
  if (version !== null && version.major >= MIN_JAVA_VERSION) return ok("Java", `${version.text}, ${path}`);
  const what = describeUnusableJava(path, version);
  const consequence = `Maelstrom needs Java ${MIN_JAVA_VERSION} or newer`;
  const remedies = installCommands(JAVA_PACKAGES, userSystem);

  const javaHome = machine.env.JAVA_HOME;
  const homeVersion = javaHome ? await queryJavaVersion(join(javaHome, "bin", "java"), machine) : null;
  if (homeVersion === null || homeVersion.major < MIN_JAVA_VERSION)
    return failed("Java", { what, consequence, remedies });
  return failed("Java", {
    what: `${what}; JAVA_HOME contains ${homeVersion.text}, but Maelstrom uses the java on the PATH`,
    consequence,
    remedies: [...onAnySystem('export PATH="$JAVA_HOME/bin:$PATH"'), ...remedies],
  });
}

function describeUnusableJava(path: string | null, version: JavaVersion | null): string {
  if (path === null) return "there is no java on the PATH";
  if (version === null)
    return `${path} does not print its version, so it may be a placeholder for a Java that is not installed`;
  return `${path} is version ${version.text}`;
}

async function queryJavaVersion(path: string, machine: Machine): Promise<JavaVersion | null> {
  const result = await machine.run(path, ["-version"]);
  return result?.code === 0 ? parseJavaVersion(result.text) : null;
}

interface JavaVersion {
  readonly text: string;
  readonly major: number;
}

/**
 * Parses the output of `java -version`: `openjdk version "17.0.15" 2025-04-15`, `java version "1.8.0_392"` or
 * `openjdk version "21-ea"`, possibly after lines such as `Picked up JAVA_TOOL_OPTIONS`.
 */
export function parseJavaVersion(output: string): JavaVersion | null {
  const [, quoted, plain] = /^(?:\S.* version "([^"]+)"|(?:openjdk|java) (\d\S*))/m.exec(output) ?? [];
  const text = quoted ?? plain ?? "";
  // Up to Java 8, the major version is the second number, as in 1.8.
  const major = /^(?:1\.)?(\d+)/.exec(text)?.[1];
  return major === undefined ? null : { text, major: Number(major) };
}
