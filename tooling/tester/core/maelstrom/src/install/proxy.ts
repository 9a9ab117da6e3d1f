/** Sends `fetch` through the proxy that the environment names. Node applies `NO_PROXY`. */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { setGlobalProxyFromEnv } from "node:http";
import type { Socket } from "node:net";
import { InstallError } from "./install-error.ts";

/** `fetch` announces each connection on these channels, before and after it is made. */
const CONNECTING_CHANNEL = "undici:client:beforeConnect";
const CONNECTED_CHANNEL = "undici:client:connected";

/** The proxy configuration of one request. */
export interface Route extends Disposable {
  /** The proxy's host, once `fetch` has tried to connect to it. Null for a direct request. */
  readonly proxy: string | null;
}

/**
 * Sets the proxy for one request, until the route is disposed of.
 *
 * @throws {InstallError} if the variable does not name an HTTP proxy
 */
export function openRoute(target: URL, env: NodeJS.ProcessEnv): Route {
  const proxy = findProxy(target, env);
  if (proxy === null) return { proxy: null, [Symbol.dispose]() {} };
  const noProxy = env.no_proxy || env.NO_PROXY || "";
  const restore = setGlobalProxyFromEnv({
    HTTP_PROXY: proxy.href,
    HTTPS_PROXY: proxy.href,
    NO_PROXY: noProxy,
  });
  const isForProxy = (message: unknown): boolean => Object(message).connectParams.host === proxy.host;
  let isUsed = false;
  const sockets: Socket[] = [];
  function noteAttempt(message: unknown): void {
    isUsed ||= isForProxy(message);
  }
  function noteSocket(message: unknown): void {
    if (isForProxy(message)) sockets.push(Object(message).socket);
  }
  subscribe(CONNECTING_CHANNEL, noteAttempt);
  subscribe(CONNECTED_CHANNEL, noteSocket);
  return {
    get proxy() {
      return isUsed ? proxy.host : null;
    },
    [Symbol.dispose]() {
      unsubscribe(CONNECTING_CHANNEL, noteAttempt);
      unsubscribe(CONNECTED_CHANNEL, noteSocket);
      restore();
      // Destroy the sockets, because an aborted `fetch` keeps waiting for its tunnel, and would keep the
      // process alive for minutes.
      for (const socket of sockets) socket.destroy();
    },
  };
}

/**
 * Returns the proxy for a URL's scheme. Like curl, and unlike Node, it accepts `ALL_PROXY` and a bare host.
 */
function findProxy({ protocol, host }: URL, env: NodeJS.ProcessEnv): URL | null {
  const names = [`${protocol.replace(":", "")}_proxy`, "all_proxy"];
  const name = names.flatMap((lower) => [lower, lower.toUpperCase()]).find((each) => env[each]);
  if (name === undefined) return null;
  const value = env[name] ?? "";
  const proxy = URL.parse(value.includes("://") ? value : `http://${value}`);
  if (proxy !== null && isHttp(proxy)) return proxy;
  throw new InstallError(
    `${name}, the proxy for ${host}, does not have the form http://HOST:PORT; correct it, or unset it`,
  );
}

export function isHttp({ protocol }: URL): boolean {
  return protocol === "http:" || protocol === "https:";
}
