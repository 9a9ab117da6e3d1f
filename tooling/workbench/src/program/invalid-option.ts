import { OptionError } from "@gossip-glomers/engine";

export function createInvalidOptionError(
  flag: string,
  value: string,
  reason: string,
  cause?: Error,
): OptionError {
  return new OptionError(`Failed to validate "${flag} ${value}": ${reason}`, { cause });
}
