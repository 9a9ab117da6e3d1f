/**
 * Replaces the credentials in a command with references.
 *
 * A stored command runs again, and each reference then needs its variable. So we replace only credentials, the
 * variable that `--env` names, and long values. A short value such as `production` may equal a variable's by chance.
 */
import { existsSync } from "node:fs";
import { listSecrets, mayBeSecret } from "./list-secrets.ts";
import {
  isShellName,
  MIN_DISTINCTIVE_LENGTH,
  replaceSecrets,
  type Secret,
  toReference,
} from "./references.ts";
import { hasToken } from "./tokens.ts";

const CREDENTIAL_NAME = /secret|token|password|credential|(api|access|private)_?key|_(key|pass)$/i;

/** Matches the variable of a flag that takes a credential, unlike `--token-ring` or `--counter-key`. */
const CREDENTIAL_FLAG_NAME = /(secret|token|password|credentials?|(api|access|private|secret)_?key|_pass)$/i;

/** Matches a flag at the start of an argument, with its `=` if it has one, and captures its name. */
const FLAG = /^--?([a-z][\w.-]*)(?:=|$)/i;

/**
 * Matches a flag's value in a command line, and captures the flag's name. The value ends at its closing quote, or
 * without quotes at a space. The next flag is not a value.
 */
const FLAG_VALUE =
  /(?<=(?:^|[\s'"])--?([a-z][\w.-]*)(?:=|\s+(?!-))['"]?)(?:(?<=')[^']+|(?<=")[^"]+|[^\s'";&|]+)/gi;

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
  const hidden = hideCredentials(referToVariables(args, env), env, namePrefix, isCredentialVariable);
  // A typed credential may also occur in another argument.
  return referToVariables(hidden, env);
}

/**
 * Like `hideSecrets`, but hides only the values that the arguments themselves mark as credentials: by the name of a
 * variable or a flag, or as the password of a URL.
 *
 * @param isCredential - judges a variable. By default, as for a flag, `COUNTER_KEY=total-count` is no credential.
 */
export function hideCredentials(
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  namePrefix: string,
  isCredential: (name: string, value: string) => boolean = isCredentialFlag,
): readonly string[] {
  function hideValue(value: string, name: string): string {
    const isHidden = isShellName(name) && isCredential(name, value) && !EXPANSION.test(value);
    return isHidden ? defineVariable(env, namePrefix + name, value) : value;
  }

  function hideFlagValue(value: string, flag: string): string {
    const name = flag.replace(/\W/g, "_").toUpperCase();
    // Another flag's value may be a command line, as in `sh -c '…'`.
    if (!isCredentialFlag(name, value)) return value.replace(FLAG_VALUE, hideFlagValue);
    return EXPANSION.test(value) ? value : defineVariable(env, namePrefix + name, value);
  }

  function hidePassword(password: string, user: string, host: string): string {
    if (EXPANSION.test(password)) return password;
    const name = `${URL_PASSWORD_PREFIX}${user}_AT_${host}`.replace(/\W/g, "_").toUpperCase();
    return defineVariable(env, namePrefix + name, password);
  }

  return mapProgramSettings(mapFlagValues(args, hideFlagValue), (text, name) =>
    hideValue(text, name)
      .replace(FLAG_VALUE, hideFlagValue)
      .replace(ASSIGNED_VALUE, hideValue)
      .replace(URL_PASSWORD, hidePassword),
  );
}

function isCredentialVariable(name: string, value: string): boolean {
  return CREDENTIAL_NAME.test(name) && mayBeSecret(value);
}

/** If a flag's name only resembles a credential's, as `--stripe-key` does, its value decides. */
function isCredentialFlag(name: string, value: string): boolean {
  // The underscore lets `--key` and `--pass` match like `--db-key` and `--db-pass`.
  const suffix = `_${name}`;
  const isCredential = CREDENTIAL_FLAG_NAME.test(suffix) || (CREDENTIAL_NAME.test(suffix) && hasToken(value));
  // An existing file may be the script that follows a flag without a value.
  return isCredential && mayBeSecret(value) && !existsSync(value);
}

/** Rewrites the value of each flag after `--`, in the forms `--flag=value` and `--flag value`. */
function mapFlagValues(
  args: readonly string[],
  rewrite: (value: string, flag: string) => string,
): readonly string[] {
  const terminator = findTerminator(args);
  return args.map((word, index) => {
    if (index <= terminator) return word;
    const [prefix, flag] = FLAG.exec(word) ?? [];
    if (prefix !== undefined && flag !== undefined) return prefix + rewrite(word.slice(prefix.length), flag);
    const previous = args[index - 1] ?? "";
    const previousFlag = previous.includes("=") ? undefined : FLAG.exec(previous)?.[1];
    return previousFlag === undefined ? word : rewrite(word, previousFlag);
  });
}

function findTerminator(args: readonly string[]): number {
  return args.includes("--") ? args.indexOf("--") : args.length;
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
  const terminator = findTerminator(args);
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
