import { type InvalidValue, OptionError } from "@gossip-glomers/engine";
import { CompileError } from "../compile-error.ts";
import { LoadError } from "../load-errors.ts";

export function createInvalidOptionError(
  flag: string,
  value: string,
  reason: string,
  cause?: Error,
): OptionError {
  return new OptionError(`Failed to validate "${flag} ${value}": ${reason}`, { cause });
}

/**
 * Converts a module's error to an `OptionError`. Compile and load errors do not mention `--module`, because
 * the user may not have typed that flag.
 */
export function createModuleError(file: string, error: InvalidValue, directory: string): OptionError {
  if (error instanceof CompileError) return new OptionError(error.describe(directory), { cause: error });
  if (error instanceof LoadError) return new OptionError(error.message, { cause: error });
  return createInvalidOptionError("--module", file, error.message, error);
}
