/** Recognises OS, shell and runtime errors caused by how a node was launched, rather than by its logic. */
import { type Phrase, phrase } from "../wording/phrase.ts";

const ENOENT = 2;
const EACCES = 13;

/** Returns advice for a program that failed to start, based on the OS error code. */
export function adviseOnStartError(errno: number | null): Phrase {
  if (errno === EACCES) return phrase("advice-make-executable");
  return phrase(errno === ENOENT ? "advice-correct-bin-path" : "advice-run-doctor");
}

/**
 * Matches `env: 'python3\r': No such file or directory`. Some systems print a raw carriage return instead of
 * `\r`, so the error spans two lines.
 */
const CARRIAGE_RETURN_IN_SHEBANG = /\benv: \W?\w[\w.]*(\\r|\r|\n: No such file)/;
const MISSING_INTERPRETER = /\benv: \W?([\w.-]+)\W?: No such file/;
const UNKNOWN_TYPESCRIPT = /Unknown file extension "\.m?ts"/;

/** Matches Node's errors for TypeScript that only a bundler accepts: an enum, or an import without `.ts`. */
const UNBUILT_TYPESCRIPT = /ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX|Cannot find module .* imported from .*\.m?ts$/m;

/**
 * Matches a shell error (`FILE: 3: ` or `FILE: line 3: `) in a non-shell script. This happens when the
 * shebang is missing, because Java then runs the script in a shell.
 */
const SHELL_ERROR_IN_OTHER_LANGUAGE = /^\S[^:\n]*\.(py|[cm]?[jt]s|rb|clj|exs|php|pl|lua): (line )?\d+: /m;

/** Matches how operating systems and runtimes report a file that they cannot find. */
const MISSING_FILE =
  /No such ?file|ENOENT|FileNotFound|Cannot find module|Unable to access jarfile|find or load main class/i;

/** Matches a word that looks like a path or a file name. */
const FILE_NAME = /[\w.~/-]*(?:\/|\.[a-z])[\w./-]*/gi;

/**
 * Matches an absolute path outside the temporary directories. Nodes run in a temporary directory, so a path
 * in there may be a relative path that the runtime has resolved.
 */
const ABSOLUTE_PATH = /^\/(?!(?:private\/)?(?:tmp|var\/tmp|var\/folders)\/)/;

/**
 * Whether the line reports a missing file that may have a relative path. Checks only the last path, because
 * the line may begin with the program's own path.
 */
function mayLackRelativeFile(line: string): boolean {
  return MISSING_FILE.test(line) && !ABSOLUTE_PATH.test(line.match(FILE_NAME)?.at(-1) ?? "");
}

/** Returns advice on an exit with an unknown cause, if the exit status or stderr suggests any. */
export function adviseOnExit(code: number | null, stderr: readonly string[]): readonly Phrase[] {
  const advice: Phrase[] = code === 0 ? [phrase("advice-run-until-killed")] : [];
  if (stderr.some((line) => UNBUILT_TYPESCRIPT.test(line))) advice.push(phrase("advice-build-typescript"));
  else if (stderr.some(mayLackRelativeFile)) advice.push(phrase("advice-working-directory"));
  return advice;
}

/** Says why a node's own code never ran, or returns null if its stderr does not show that. */
export function adviseOnLaunch(stderr: readonly string[]): Phrase | null {
  const text = stderr.join("\n");
  if (CARRIAGE_RETURN_IN_SHEBANG.test(text)) return phrase("advice-unix-line-endings");
  const interpreter = MISSING_INTERPRETER.exec(text)?.[1];
  if (interpreter !== undefined) return phrase("advice-install-interpreter", { interpreter });
  if (SHELL_ERROR_IN_OTHER_LANGUAGE.test(text)) return phrase("advice-add-shebang");
  if (UNKNOWN_TYPESCRIPT.test(text)) return phrase("advice-run-typescript");
  return null;
}

/** Matches the error from importing a service client from the protocol package. */
const WRONG_IMPORT = /does not provide an export named '(linKv|seqKv|lwwKv|linTso)'/;

/** Returns advice if `errorText` shows that a client was imported from the wrong package, and otherwise null. */
export function adviseOnImport(errorText: string): string | null {
  const [, name] = WRONG_IMPORT.exec(errorText) ?? [];
  if (name === undefined) return null;
  return `Import ${name} from "@gossip-glomers/kv-client".`;
}
