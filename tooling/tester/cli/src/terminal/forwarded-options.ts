/** The options of `glomers test` that another command accepts, and passes on to each of its runs. */
import {
  type ForwardingCommand,
  getLongFlag,
  type OptionEntry,
  type OptionReader,
  testOptions,
} from "@gossip-glomers/engine/data";

/** Lists the options without their defaults, so that only those that the user passed are forwarded. */
export function listForwardedOptions(command: ForwardingCommand): readonly OptionEntry[] {
  return testOptions
    .filter(({ alsoIn = [] }) => alsoIn.includes(command))
    .map(({ flags, description }) => ({
      flags,
      description,
      group: "Options from glomers test, applied to every run:",
    }));
}

/**
 * Returns the forwarded options that the user passed, as arguments. Their values are validated later, with
 * each run's options.
 */
export function readForwardedArguments(command: ForwardingCommand, reader: OptionReader): readonly string[] {
  const args: string[] = [];
  for (const { flags } of listForwardedOptions(command)) {
    const flag = getLongFlag(flags);
    const value = reader.optional(flag, String);
    if (value !== null) args.push(flag, value);
    else if (reader.flag(flag)) args.push(flag);
  }
  return args;
}
