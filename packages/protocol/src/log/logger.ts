import type { LogLevel } from "../runtime.ts";
import { describeError } from "./describe-error.ts";
import { warnOnce } from "./warn-once.ts";

/**
 * Logs text at a level. Multi-line text, such as a stack trace, becomes one log entry per line.
 * @category Timers, logging and the runtime
 */
export interface Logger {
  debug(text: string): void;
  info(text: string): void;
  warn(text: string): void;
  error(text: string): void;
}

/** All levels, least severe first. */
export const LOG_LEVELS: readonly LogLevel[] = ["debug", "info", "warn", "error"];

/** Creates a logger that passes one line at a time to `sink`, and discards levels below `minLevel`. */
export function createLogger(minLevel: LogLevel, sink: (level: LogLevel, line: string) => void): Logger {
  const createMethod = (level: LogLevel): ((text: string) => void) => {
    if (LOG_LEVELS.indexOf(level) < LOG_LEVELS.indexOf(minLevel)) return () => {};
    return (value, ...ignored: readonly unknown[]) => {
      // JavaScript callers pass errors, as in `catch((error) => node.log.error(error))`. That must not throw.
      const text = typeof value === "string" ? value : describeError(value);
      if ((ignored.length > 0 && !isArrayCallback(value, ignored)) || text === "[object Object]") {
        warnOnce(logger, `node.log.${level} takes one string. Use a template string, or JSON.stringify.`);
      }
      // Splitting ensures that every line of the log is labelled with its level.
      for (const line of text.split("\n")) sink(level, line);
    };
  };
  const logger: Logger = {
    debug: createMethod("debug"),
    info: createMethod("info"),
    warn: createMethod("warn"),
    error: createMethod("error"),
  };
  return logger;
}

/** `lines.forEach(node.log.info)` also passes an index and the array, which nobody means to log. */
function isArrayCallback(value: unknown, [index, array]: readonly unknown[]): boolean {
  return typeof index === "number" && Array.isArray(array) && array[index] === value;
}
