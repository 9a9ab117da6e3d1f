/**
 * Reads options from the environment that a node inherits. Maelstrom passes on the user's whole environment,
 * in which a name such as `LOG_LEVEL` or `PROFILE` may be meant for another program. That must not stop the
 * node.
 */
import type { Options, ValuesOf } from "../options.ts";
import type { LogLevel } from "../runtime.ts";
import { type Environment, type Flags, resolveOptions } from "./read-options.ts";

/** Maps each of our log levels to the closest level names in common loggers. */
const LEVEL_SPELLINGS: readonly (readonly [LogLevel, readonly string[]])[] = [
  ["debug", ["debug", "trace", "verbose"]],
  ["info", ["info", "information", "notice"]],
  ["warn", ["warn", "warning"]],
  ["error", ["error", "err", "critical", "crit", "fatal", "off", "silent", "none"]],
];

/** Translates a level such as `WARNING` into our spelling. Returns any other text unchanged. */
export function normalizeLogLevel(text: string): string {
  const spelling = text.trim().toLowerCase();
  const match = LEVEL_SPELLINGS.find(([, spellings]) => spellings.includes(spelling));
  return match?.[0] ?? text;
}

/**
 * Like `readOptions`, but an invalid variable causes only a warning, and its option gets the default.
 * @throws {UsageError} if the value of a flag is invalid.
 */
export function readInheritedOptions<O extends Options>(
  options: O | undefined,
  flags: Flags,
  env: Environment,
  warn: (text: string) => void,
): ValuesOf<O> {
  return resolveOptions(options, flags, env, (problem, option) => {
    warn(`${problem}; using the default, ${JSON.stringify(option.default)}.`);
  });
}
