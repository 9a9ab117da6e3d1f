/**
 * Replaces the credentials in a command with references.
 *
 * A stored command runs again, and each reference then needs its variable. So we replace only credentials, the
 * variable that `--env` names, and long values. A short value such as `production` may equal a variable's by chance.
 */
import { existsSync } from "node:fs";
import { listSecrets, mayBeSecret } from "./list-secrets.ts";
import { isShellName, replaceSecrets, type Secret, toReference } from "./references.ts";

const CREDENTIAL_NAME = /secret|token|password|credential|(api|access|private)_?key|_(key|pass)$/i;

/** A typed value of this length does not equal a variable's by chance, whatever that variable is named. */
const MIN_DISTINCTIVE_LENGTH = 16;

/** Matches the value in a command line such as `env NAME=value node a.js`, and captures the name. */
const ASSIGNED_VALUE = /(?<=(?:^|[\s'"])(\w+)=['"]?)[^\s'";&|]+/g;

/** Matches the password in `scheme://user:password@host`, and captures the user and the host. */
const URL_PASSWORD = /(?<=:\/\/((?:\$\{env:\w+\}|[^\s/:$])*):)[^\s/"]+(?=@([\w.-]*))/g;

/** Matches a value that contains a reference, or that the shell of `--build` expands. */
const EXPANSION = /\$[{(]|^\$[A-Z_][A-Z_\d]*$/;

/** Marks a variable that applies only inside its URL, because a password such as `postgres` is also a word. */
const URL_PASSWORD_PREFIX = "PASSWORD_FOR_";

/**
 * Hides the credentials in the arguments that reach a program: `--env`, `--bin`, `--build`, and those after `--`.
 *
 * @param env - gains a variable for each typed credential, because a reference needs one
 * @param namePrefix - starts the names of those variables
 */
export function hideSecrets(
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  namePrefix = "",
): readonly string[] {
  function hideValue(value: string, name: string): string {
    const isCredential = isShellName(name) && CREDENTIAL_NAME.test(name) && mayBeSecret(value);
    return isCredential && !EXPANSION.test(value) ? defineVariable(env, namePrefix + name, value) : value;
  }

  function hidePassword(password: string, user: string, host: string): string {
    if (EXPANSION.test(password)) return password;
    const name = `${URL_PASSWORD_PREFIX}${user}_AT_${host}`.replace(/\W/g, "_").toUpperCase();
    return defineVariable(env, namePrefix + name, password);
  }

  const hidden = mapProgramSettings(referToVariables(args, env), (text, name) =>
    hideValue(text, name).replace(ASSIGNED_VALUE, hideValue).replace(URL_PASSWORD, hidePassword),
  );
  // A typed credential may also occur in another argument.
  return referToVariables(hidden, env);
}

function referToVariables(args: readonly string[], env: NodeJS.ProcessEnv): readonly string[] {
  const secrets = listSecrets(env);
  const credentials = secrets.filter(isCredential);
  const distinctive = secrets.filter(({ value }) => value.length >= MIN_DISTINCTIVE_LENGTH);
  return mapProgramSettings(args, (text, name, isCommand) => {
    // Hide only credentials in a command, because scripts often keep a whole command or path in a variable.
    if (isCommand) return replaceInCommand(text, credentials);
    // Several variables may have this value. Prefer the one that the user named.
    const namesakes = secrets.filter((secret) => secret.name === name);
    return replaceSecrets(text, [...namesakes, ...credentials, ...distinctive]);
  });
}

/**
 * Skips the program's name, and file names that contain a credential, as `broadcast.py` does if `CACHE_KEY` is
 * `broadcast`. Such a match is a coincidence, and a reference would let the variable decide which code runs.
 */
function replaceInCommand(command: string, credentials: readonly Secret[]): string {
  if (existsSync(command)) return command;
  let replaced = "";
  let start = 0;
  for (const { 0: word, index } of command.matchAll(/[^\s'"]+/g)) {
    const isProgram = index === 0 && !word.includes("=");
    const containsCredential = credentials.some(({ value }) => word !== value && word.includes(value));
    if (!isProgram && !(containsCredential && existsSync(word))) continue;
    replaced += replaceSecrets(command.slice(start, index), credentials) + word;
    start = index + word.length;
  }
  return replaced + replaceSecrets(command.slice(start), credentials);
}

function isCredential({ name, value }: Secret): boolean {
  if (name.includes(URL_PASSWORD_PREFIX)) return false;
  return CREDENTIAL_NAME.test(name) || value.search(URL_PASSWORD) >= 0;
}

/** Returns a reference to the value. Numbers the name if it is taken, because other references may depend on it. */
function defineVariable(env: NodeJS.ProcessEnv, preferredName: string, value: string): string {
  let name = preferredName;
  for (let number = 2; (env[name] ?? value) !== value; number++) name = `${preferredName}_${number}`;
  env[name] = value;
  return toReference(name);
}

/** Rewrites each text that reaches a program. `name` is the variable that `--env` sets, and otherwise empty. */
function mapProgramSettings(
  args: readonly string[],
  rewrite: (text: string, name: string, isCommand: boolean) => string,
): readonly string[] {
  const terminator = args.includes("--") ? args.indexOf("--") : args.length;
  return args.map((word, index) => {
    if (index > terminator) return rewrite(word, "", false);
    // An option has the form `--flag=value` or `--flag value`.
    const [prefix = "", flag = args[index - 1]] = /^(--[\w-]+)=/.exec(word) ?? [];
    const value = word.slice(prefix.length);
    if (flag === "--bin" || flag === "--build") return prefix + rewrite(value, "", true);
    const nameEnd = value.indexOf("=");
    if (flag !== "--env" || nameEnd < 1) return word;
    const name = value.slice(0, nameEnd);
    return `${prefix}${name}=${rewrite(value.slice(nameEnd + 1), name, false)}`;
  });
}
