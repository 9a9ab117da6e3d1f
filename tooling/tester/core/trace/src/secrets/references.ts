/**
 * References keep the values of environment variables out of the commands that we print and store.
 *
 * The CLI replaces each secret in its arguments with a reference, `${env:NAME}`, before it parses them. All other
 * code therefore sees only the reference. It is expanded again where a program starts, and `shellQuote` prints it
 * as `"$NAME"`.
 */

export type Variables = Readonly<Record<string, string | undefined>>;

/** An environment variable whose value must not be printed or stored. */
export interface Secret {
  readonly name: string;
  readonly value: string;
}

/** A shorter value is too easy to guess to be a secret, and too likely to occur by chance. */
export const MIN_SECRET_LENGTH = 8;

/** Captures the variable's name. */
const REFERENCE = /\$\{env:([A-Za-z_]\w*)\}/g;

const CREDENTIAL_NAME = /secret|token|password|credential|(api|access|private)_?key/i;

export function toReference(name: string): string {
  return `\${env:${name}}`;
}

/** Whether a shell can expand the variable, so that a command can refer to it. */
function isShellName(name: string): boolean {
  return /^[A-Za-z_]\w*$/.test(name);
}

/**
 * Replaces the secrets in the arguments that reach a program: `--env`, `--bin`, `--build`, and those after `--`.
 *
 * A script often keeps a whole command in a variable, and we must be able to read that command. So in `--bin`
 * and `--build`, only variables that are named like credentials are replaced.
 */
export function hideSecrets(args: readonly string[], secrets: readonly Secret[]): readonly string[] {
  const credentials = secrets.filter(({ name }) => CREDENTIAL_NAME.test(name));
  const terminator = findTerminator(args);
  return args.map((word, index) => {
    if (index > terminator) return replaceSecrets(word, secrets);
    const { flag, prefix, value } = readOption(args, index);
    if (flag === "--bin" || flag === "--build") return prefix + replaceSecrets(value, credentials);
    if (flag !== "--env") return word;
    const variable = splitAssignment(value);
    if (variable === null) return word;
    // Several variables may have this value. Prefer the one that the user named.
    const namesakes = secrets.filter(({ name }) => name === variable.name);
    return `${prefix}${variable.name}=${replaceSecrets(variable.value, [...namesakes, ...secrets])}`;
  });
}

/**
 * Lists the `--env` variables that are named like credentials, and contain no reference. Their values were typed,
 * or came from a variable that the shell does not export.
 */
export function listTypedCredentials(args: readonly string[]): readonly Secret[] {
  const credentials: Secret[] = [];
  for (const index of args.slice(0, findTerminator(args)).keys()) {
    const { flag, value } = readOption(args, index);
    const variable = flag === "--env" ? splitAssignment(value) : null;
    if (variable === null || !isShellName(variable.name) || !CREDENTIAL_NAME.test(variable.name)) continue;
    const isLiteral = variable.value.search(REFERENCE) < 0;
    if (isLiteral && variable.value.length >= MIN_SECRET_LENGTH) credentials.push(variable);
  }
  return credentials;
}

function findTerminator(args: readonly string[]): number {
  return args.includes("--") ? args.indexOf("--") : args.length;
}

/** Reads an argument as an option's value, in the form `--flag=value` or `--flag value`. */
function readOption(args: readonly string[], index: number): { flag: string; prefix: string; value: string } {
  const word = args[index] ?? "";
  const [prefix = "", flag = args[index - 1] ?? ""] = /^(--[\w-]+)=/.exec(word) ?? [];
  return { flag, prefix, value: word.slice(prefix.length) };
}

function splitAssignment(text: string): Secret | null {
  const end = text.indexOf("=");
  return end < 1 ? null : { name: text.slice(0, end), value: text.slice(end + 1) };
}

/** Replaces the longest secret first, because it may contain another. Existing references stay as they are. */
export function replaceSecrets(text: string, secrets: readonly Secret[]): string {
  const replacePiece = (piece: string): string => {
    const [longest] = secrets
      .filter(({ name, value }) => piece.includes(value) && isShellName(name))
      .sort((a, b) => b.value.length - a.value.length);
    if (longest === undefined) return piece;
    return piece.split(longest.value).map(replacePiece).join(toReference(longest.name));
  };
  return mapPieces(text, replacePiece, toReference);
}

/** Rewrites the references in a text with one function, and the pieces around them with another. */
export function mapPieces(
  text: string,
  mapLiteral: (piece: string) => string,
  mapReference: (name: string) => string,
): string {
  return text
    .split(REFERENCE)
    .map((piece, index) => (index % 2 === 0 ? mapLiteral(piece) : mapReference(piece)))
    .join("");
}
