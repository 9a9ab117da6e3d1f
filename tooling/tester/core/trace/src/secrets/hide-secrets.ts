/**
 * Replaces the credentials in a command with references.
 *
 * A stored command runs again, and each reference then needs its variable. So we replace only credentials, and the
 * variable that `--env` names. Any other value that equals a variable's, such as `production`, does so by chance.
 */
import { listSecrets, mayBeSecret } from "./list-secrets.ts";
import { isShellName, replaceSecrets, type Secret, toReference } from "./references.ts";

const CREDENTIAL_NAME = /secret|token|password|credential|(api|access|private)_?key|_(key|pass)$/i;

/** Matches the value in a command line such as `env NAME=value node a.js`, and captures the name. */
const ASSIGNED_VALUE = /(?<=(?:^|[\s'"])(\w+)=['"]?)[^\s'";&|]+/g;

/** Matches the password in `scheme://user:password@host`, and captures the user and the host. */
const URL_PASSWORD = /(?<=:\/\/(\$\{env:\w+\}|[^\s/:$]*):)[^\s/"]+(?=@([\w.-]*))/g;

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
  return mapProgramSettings(args, (text, name) => {
    // Several variables may have this value. Prefer the one that the user named.
    const namesakes = secrets.filter((secret) => secret.name === name);
    return replaceSecrets(text, [...namesakes, ...credentials]);
  });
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
  rewrite: (text: string, name: string) => string,
): readonly string[] {
  const terminator = args.includes("--") ? args.indexOf("--") : args.length;
  return args.map((word, index) => {
    if (index > terminator) return rewrite(word, "");
    // An option has the form `--flag=value` or `--flag value`.
    const [prefix = "", flag = args[index - 1]] = /^(--[\w-]+)=/.exec(word) ?? [];
    const value = word.slice(prefix.length);
    if (flag === "--bin" || flag === "--build") return prefix + rewrite(value, "");
    const nameEnd = value.indexOf("=");
    if (flag !== "--env" || nameEnd < 1) return word;
    const name = value.slice(0, nameEnd);
    return `${prefix}${name}=${rewrite(value.slice(nameEnd + 1), name)}`;
  });
}
