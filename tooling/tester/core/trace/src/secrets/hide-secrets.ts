/**
 * Replaces the credentials in a command's arguments with *references* such as `${env:API_TOKEN}`, so that we
 * can print and store the command (see `references.ts`). We look in two ways:
 *
 * - An argument contains the value of an environment variable. It then refers to that variable.
 * - An argument looks like a credential, such as `--password=…`. We then define a new variable for it.
 *
 * A stored command runs again, and each reference then needs its variable. So the first way replaces only
 * credentials, the variable that `--env` names, and long values. A short value such as `production` may equal
 * a variable's value by chance.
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

/**
 * Matches the name of a flag that takes a credential, after conversion to `UPPER_SNAKE_CASE`. It is stricter
 * than `CREDENTIAL_NAME`, so that `--token-ring` and `--counter-key` do not match.
 */
const CREDENTIAL_FLAG_NAME = /(secret|token|password|credentials?|(api|access|private|secret)_?key|_pass)$/i;

/** Matches a flag at the start of an argument, with its `=` if it has one, and captures its name. */
const FLAG = /^--?([a-z][\w.-]*)(?:=|$)/i;

/**
 * Matches a flag's value in a command line, and captures the flag's name. The value ends at its closing
 * quote, or without quotes at a space. The next flag is not a value.
 */
const FLAG_VALUE =
  /(?<=(?:^|[\s'"])--?([a-z][\w.-]*)(?:=|\s+(?!-))['"]?)(?:(?<=')[^']+|(?<=")[^"]+|[^\s'";&|]+)/gi;

/** Matches the value in a command line such as `env NAME=value node a.js`, and captures the name. */
const ASSIGNED_VALUE = /(?<=(?:^|[\s'"])(\w+)=['"]?)[^\s'";&|]+/g;

/** Matches the password in `scheme://user:password@host`, and captures the user and the host. */
const URL_PASSWORD = /(?<=:\/\/((?:\$\{env:\w+\}|[^\s/:$])*):)[^\s/"]+(?=@([\w.-]*))/g;

/** Matches a value that contains a reference, or that the shell of `--build` expands. */
const EXPANSION = /\$[{(]|^\$[A-Z_][A-Z_\d]*$/;

/**
 * Starts the name of a variable for a URL's password. We do not replace its value elsewhere, because a
 * password such as `postgres` is also an ordinary word.
 */
const URL_PASSWORD_PREFIX = "PASSWORD_FOR_";

/**
 * Hides the credentials in the arguments that reach a program: `--env`, `--bin`, `--build`, and those after
 * `--`.
 *
 * @param env - is modified: each credential that the user typed is added as a variable
 * @param namePrefix - the prefix for the names of those variables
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
 * Like `hideSecrets`, but hides only the values that the arguments themselves mark as credentials: by the
 * name of a variable or a flag, or as the password of a URL.
 *
 * @param isCredential - decides whether `NAME=value` is a credential. The default is the strict test for
 * flags, under which `COUNTER_KEY=total-count` is not one.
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

/**
 * Whether a flag's value is a credential. If the name is ambiguous, like `--stripe-key`, the value must look
 * like a token.
 */
function isCredentialFlag(name: string, value: string): boolean {
  // The underscore lets `--key` and `--pass` match like `--db-key` and `--db-pass`.
  const suffix = `_${name}`;
  const isCredential = CREDENTIAL_FLAG_NAME.test(suffix) || (CREDENTIAL_NAME.test(suffix) && hasToken(value));
  // Exclude existing files. The flag may take no value, and be followed by the script to run.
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

/** Replaces the values of existing environment variables with references to them. */
function referToVariables(args: readonly string[], env: NodeJS.ProcessEnv): readonly string[] {
  const secrets = listSecrets(env);
  const credentials = secrets.filter(holdsCredential);
  const distinctive = secrets.filter(({ value }) => value.length >= MIN_DISTINCTIVE_LENGTH);
  return mapProgramSettings(args, (text, name, isCommand) => {
    // Hide only credentials in a command, because scripts often keep a whole command or path in a variable.
    if (isCommand) return replaceInCommand(text, credentials);
    // Several variables may have this value. Prefer the one that the user named.
    const namedSecrets = secrets.filter((secret) => secret.name === name);
    return replaceSecrets(text, [...namedSecrets, ...credentials, ...distinctive]);
  });
}

/**
 * Replaces credentials in a command line, except in the program's name and in the names of existing files. If
 * `CACHE_KEY` is `broadcast`, then `broadcast.py` matches by coincidence, and a reference would let the
 * variable decide which code runs.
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

function holdsCredential({ name, value }: Secret): boolean {
  if (name.includes(URL_PASSWORD_PREFIX)) return false;
  return CREDENTIAL_NAME.test(name) || value.search(URL_PASSWORD) >= 0;
}

/**
 * Stores the value in `env`, and returns a reference to it. If the name has another value already, appends a
 * number, because other references may depend on that value.
 */
function defineVariable(env: NodeJS.ProcessEnv, preferredName: string, value: string): string {
  let name = preferredName;
  for (let number = 2; (env[name] ?? value) !== value; number++) name = `${preferredName}_${number}`;
  env[name] = value;
  return toReference(name);
}

/**
 * Rewrites each text that reaches a program. `name` is the variable that `--env` sets, and otherwise empty.
 */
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
