/**
 * Finds the interpreter that would normally run a program, and checks that the runner supports it.
 *
 * A shebang may go through `env -S`, a pyenv shim, uv or Poetry, each with its own rules. So we start the
 * program as in real time, with a `sitecustomize.py` that describes the interpreter and exits.
 */
import { existsSync, realpathSync } from "node:fs";
import { delimiter } from "node:path";
import { createUnsupportedError } from "@gossip-glomers/host/unsupported";
import { BUILD_STEPS_FOLDER } from "../runner.ts";
import { digestInstallation, type Installation } from "./installation.ts";
import { runStep } from "./run-step.ts";
import { type PythonStart, readShebang } from "./start.ts";
import { assertSupported, type PythonKind } from "./versions.ts";

/** Generous, because uv installs the script's dependencies on first run. */
const PROBE_TIMEOUT_MS = 60_000;

/**
 * Matches shebang options that stop Python from importing our `sitecustomize.py`. Probing would then run the
 * user's program.
 */
const HIDES_PROBE = /\bpython[\d.]*( +-\w+)* +-[a-zA-Z]*[EIS]|\bPYTHONPATH=|\benv( +-\w+)* +-i\b/;

type Variables = Readonly<Record<string, string>>;

export interface Interpreter {
  /** The value of `sys.executable`. */
  readonly executable: string;
  /** Such as `3.12.1`. */
  readonly version: string;
  /**
   * The program's full environment. The `-u` and `-O` flags are represented by their equivalent variables.
   */
  readonly environment: Variables;
  /** The result of `digestInstallation`. */
  readonly installation: string;
}

/** The output of `sitecustomize.py`. */
interface Description extends PythonKind, Installation {
  readonly isUnbuffered: boolean;
  readonly optimization: number;
}

/**
 * @param env - extra environment variables for the program
 * @throws {NeedsRealTime} if the interpreter is unknown or unsupported
 */
export async function findInterpreter(
  path: string,
  start: PythonStart,
  directory: string,
  env: Variables,
): Promise<Interpreter> {
  const inherited = { ...process.env, ...env };
  const description = await probe(path, start, directory, inherited);
  if (description === null || !existsSync(description.executable)) {
    const launcher = start.interpreter ?? readShebang(path);
    throw createUnsupportedError(`Virtual time cannot find the Python behind "${launcher}".`);
  }
  assertSupported(description);
  const environment = restoreEnvironment(description, inherited);
  return {
    executable: description.executable,
    version: description.version.join("."),
    environment,
    installation: digestInstallation({ ...description, environment }),
  };
}

async function probe(
  path: string,
  { interpreter }: PythonStart,
  directory: string,
  inherited: NodeJS.ProcessEnv,
): Promise<Description | null> {
  if (interpreter === null && HIDES_PROBE.test(readShebang(path))) return null;
  const env = {
    ...inherited,
    PYTHONPATH: BUILD_STEPS_FOLDER,
    PYTHONDONTWRITEBYTECODE: "1",
    GLOMERS_PROBED_SCRIPT: realpathSync(path),
  };
  if (inherited.PYTHONPATH) env.PYTHONPATH += `${delimiter}${inherited.PYTHONPATH}`;
  const { stdout } = await runStep(interpreter ?? path, interpreter === null ? [] : [path], {
    cwd: directory,
    env,
    timeout: PROBE_TIMEOUT_MS,
  });
  const json = /^glomers-interpreter (\{.*\})$/m.exec(stdout.toString())?.[1];
  return json === undefined ? null : JSON.parse(json);
}

/** Removes the probe's environment variables, but keeps the launcher's, such as `VIRTUAL_ENV`. */
function restoreEnvironment(description: Description, inherited: NodeJS.ProcessEnv): Variables {
  const {
    GLOMERS_PROBED_SCRIPT: _script,
    PYTHONDONTWRITEBYTECODE: _bytecode,
    PYTHONPATH: probePath = "",
    ...environment
  } = description.environment;
  const folders = probePath.split(delimiter).filter((folder) => folder !== BUILD_STEPS_FOLDER);
  const { PYTHONDONTWRITEBYTECODE } = inherited;
  return {
    ...environment,
    ...(folders.length > 0 && { PYTHONPATH: folders.join(delimiter) }),
    ...(PYTHONDONTWRITEBYTECODE !== undefined && { PYTHONDONTWRITEBYTECODE }),
    ...(description.isUnbuffered && { PYTHONUNBUFFERED: "1" }),
    ...(description.optimization > 0 && { PYTHONOPTIMIZE: String(description.optimization) }),
  };
}
