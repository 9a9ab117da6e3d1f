/** Finds the interpreters for the tests that start Python nodes. */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, symlinkSync } from "node:fs";
import { delimiter, join } from "node:path";
import TESTED from "../../src/tested-versions.json" with { type: "json" };

export interface TestedPython {
  /** Such as `3.9`. */
  readonly version: string;
  /** An absolute path. */
  readonly executable: string;
}

const DESCRIBE_INTERPRETER = `
import json, platform, sys, sysconfig
print(json.dumps({
    "version": "%d.%d" % sys.version_info[:2],
    "executable": sys.executable,
    "isStandard": platform.python_implementation() == "CPython" and not sysconfig.get_config_var("Py_GIL_DISABLED"),
}))`;

interface Description extends TestedPython {
  /** True for CPython with the GIL. */
  readonly isStandard: boolean;
}

/** Lists the interpreters on which the runner is tested. CI names the oldest and the newest that we support. */
export function listPythons(): readonly TestedPython[] {
  const named = listNamedPythons();
  if (named.length > 0) return named;
  const found = findPythonOrWarn();
  return found === null ? [] : [found];
}

/**
 * Returns the interpreter for the tests that need only one. If there is none, warns that they are skipped.
 */
export function findPythonOrWarn(): TestedPython | null {
  const found = findPython();
  if (found !== null) return found;
  const versions = listTestedVersions();
  process.emitWarning(
    `There is no CPython ${versions.at(-1)} to ${versions[0]} on the PATH or in GLOMERS_TEST_PYTHONS, so its tests are skipped.`,
  );
  return null;
}

/**
 * Returns a PATH on which `python3` is the interpreter for the tests. The default `python3` may be too old or
 * too new, or a pyenv or asdf shim that takes longer to start than most nodes run.
 */
export function pathWithPython(): string {
  const path = process.env.PATH ?? "";
  const python = findPython();
  if (python === null) return path;
  const name = createHash("sha256").update(python.executable).digest("hex").slice(0, 16);
  const folder = join(import.meta.dirname, "../../node_modules/.python", name);
  mkdirSync(folder, { recursive: true });
  try {
    symlinkSync(python.executable, join(folder, "python3"));
  } catch {
    // An earlier run, or the tests of another package, created the link.
  }
  return `${folder}${delimiter}${path}`;
}

/**
 * Prefers `python3`, then an interpreter from `GLOMERS_TEST_PYTHONS`, then a versioned command such as
 * `python3.12`.
 */
function findPython(): TestedPython | null {
  const versions = listTestedVersions();
  const isTested = (python: Description | null): python is Description =>
    python?.isStandard === true && versions.includes(python.version);

  const usual = describePython("python3");
  if (isTested(usual)) return usual;
  const named = listNamedPythons().at(-1);
  if (named !== undefined) return named;
  for (const version of versions) {
    const python = describePython(`python${version}`);
    if (isTested(python)) return python;
  }
  return null;
}

/** `GLOMERS_TEST_PYTHONS` is written like a PATH. It may name any version, so that a new one can be tried. */
function listNamedPythons(): readonly TestedPython[] {
  const paths = (process.env.GLOMERS_TEST_PYTHONS ?? "").split(delimiter).filter((path) => path !== "");
  return paths.map((path) => {
    const python = describePython(path);
    if (python === null) throw new Error(`${path} is no Python that starts. Correct GLOMERS_TEST_PYTHONS.`);
    return python;
  });
}

/** Lists the tested Python versions, newest first. */
function listTestedVersions(): readonly string[] {
  const readMinor = (version: string): number => Number(version.split(".")[1]);
  const versions: string[] = [];
  for (let minor = readMinor(TESTED.newest); minor >= readMinor(TESTED.oldest); minor--)
    versions.push(`3.${minor}`);
  return versions;
}

/** A pyenv or asdf shim is slow to start, and every test file asks for the interpreter. */
const descriptions = new Map<string, Description | null>();

function describePython(command: string): Description | null {
  return descriptions.getOrInsertComputed(command, askInterpreter);
}

function askInterpreter(command: string): Description | null {
  const { status, stdout } = spawnSync(command, ["-I", "-c", DESCRIBE_INTERPRETER], { encoding: "utf8" });
  return status === 0 ? JSON.parse(stdout) : null;
}
