import type { Subject } from "@gossip-glomers/engine";

/**
 * Replaces the credentials in a program that comes from a file, as if the user had typed it on the command line.
 *
 * @param hideArguments - replaces the credentials in a list of arguments, and keeps its length
 */
export function hideSubjectSecrets(
  subject: Subject,
  hideArguments: (args: readonly string[]) => readonly string[],
): Subject {
  const hide = (flag: string, value: string): string => hideArguments([flag, value])[1] ?? value;
  const { kind, file, args, build, env } = subject;
  // Start with the variables, because their credentials may also occur in the other settings.
  const variables = Object.entries(env ?? {}).map(([name, value]) => [
    name,
    hide("--env", `${name}=${value}`).slice(`${name}=`.length),
  ]);
  return {
    ...subject,
    file: hide(`--${kind}`, file),
    args: hideArguments(["--", ...args]).slice(1),
    ...(build !== undefined && { build: hide("--build", build) }),
    ...(env !== undefined && { env: Object.fromEntries(variables) }),
  };
}
