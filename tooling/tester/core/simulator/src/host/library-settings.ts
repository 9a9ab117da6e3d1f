/**
 * The settings of a run that a host passes to our library. A node that does not use the library can ignore
 * them.
 */

export interface LibrarySettings {
  /** The clients' timeout, if it exceeds the 5 s after which the library drops a reply by default. */
  readonly clientTimeoutMs?: number | undefined;
  /** Whether the run imitates Maelstrom, which ignores a node's output after its first fault. */
  readonly muteOnFault?: boolean;
}

/** Returns the variables from which a process reads these settings. Default values need none. */
export function buildLibraryEnv({ clientTimeoutMs, muteOnFault }: LibrarySettings): Record<string, string> {
  const env: Record<string, string> = {};
  if (clientTimeoutMs !== undefined) env.GLOMERS_CLIENT_TIMEOUT_MS = String(clientTimeoutMs);
  if (muteOnFault === true) env.GLOMERS_MAELSTROM_COMPAT = "1";
  return env;
}
