/** HTTP helpers that `glomers serve` and `glomers play` share. */
import { once } from "node:events";
import type { Server, ServerResponse } from "node:http";
import { isIPv6 } from "node:net";
import { integerFrom, type Option, OptionError, option } from "@gossip-glomers/engine/data";

export function portOption(fallback: string): Option<number, undefined> {
  return option({
    flags: "--port <n>",
    fallback,
    parse: integerFrom(0),
    description: "port to listen on; 0 for any that is free",
  });
}

/** The names of this machine in a `Host` header. */
export const LOOPBACK_HOSTS = ["127.0.0.1", "localhost", "[::1]"];

/**
 * Checks the `Host` header to prevent DNS rebinding. In that attack, a website points its domain at
 * 127.0.0.1, and then reaches this server through a visitor's browser.
 */
export function isAllowedHost(allowedHosts: Iterable<string>, hostHeader: string | undefined): boolean {
  const host = (hostHeader ?? "").replace(/:\d+$/, "").toLowerCase();
  return [...allowedHosts].includes(host);
}

/** Errors are always sent as plain text, because they may quote the request. */
export function respond(response: ServerResponse, status: number, body: string, type = "text/html"): void {
  response.writeHead(status, {
    "Content-Type": `${status === 200 ? type : "text/plain"}; charset=utf-8`,
    "X-Content-Type-Options": "nosniff",
    "Cache-Control": "no-store",
  });
  response.end(body);
}

/** In a URL, an IPv6 address needs brackets. */
export function toUrlHost(host: string): string {
  return isIPv6(host) ? `[${host}]` : host;
}

/**
 * Listens until the signal aborts, then closes all connections.
 *
 * @param onListening - receives the server's URL
 * @throws {OptionError} if the port is in use, or the host is not an address of this machine
 */
export async function serveUntilAborted(
  signal: AbortSignal,
  server: Server,
  host: string,
  port: number,
  onListening: (url: string) => unknown,
): Promise<void> {
  try {
    server.listen(port, host);
    await once(server, "listening");
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new OptionError(`${toUrlHost(host)}:${port} is not available: ${reason}; choose another --port`);
  }
  const address = server.address();
  const boundPort = typeof address === "object" && address !== null ? address.port : port;
  await onListening(`http://${toUrlHost(host)}:${boundPort}/`);
  if (!signal.aborted) await once(signal, "abort");
  server.close();
  server.closeAllConnections();
}
