/**
 * Downloads a file with undici, which follows redirects, applies the proxy variables and retries a busy
 * server. Node's own `fetch` uses a proxy only if the process was started with `--use-env-proxy`.
 *
 * A release redirects to another host, which a firewall may block. So each error names the host that failed.
 */
import { createWriteStream } from "node:fs";
import { unescape as percentDecode } from "node:querystring";
import { pipeline } from "node:stream/promises";
import { Agent, type Dispatcher, EnvHttpProxyAgent, fetch, Pool, RetryAgent } from "undici";
import { officialReleases } from "../release.ts";
import { errorCode, InstallError, type InstallObserver } from "./install-error.ts";
import { installationVariable } from "./locate.ts";

/** The environment variable with the URL of a mirror that replaces the official site. */
export const mirrorVariable = "GLOMERS_MAELSTROM_MIRROR";

const MAX_RETRIES = 3;
const IDLE_TIMEOUT_MS = 60_000;

export interface DownloadContext {
  readonly env: NodeJS.ProcessEnv;
  readonly observer: InstallObserver;
  readonly signal: AbortSignal;
  /** How long no data may arrive before the download fails. */
  readonly idleTimeoutMs?: number;
  /** The pause before the first retry. It doubles with each further one. */
  readonly retryDelayMs?: number;
}

/**
 * @throws {InstallError} if the download fails
 * @throws the system's error if `path` cannot be written
 */
export async function download(url: URL, path: string, context: DownloadContext): Promise<void> {
  const { env, observer, idleTimeoutMs = IDLE_TIMEOUT_MS, retryDelayMs = 500 } = context;
  const failure = new AbortController();
  const signal = AbortSignal.any([context.signal, failure.signal]);
  const fail = (problem: string): void => failure.abort(createDownloadError(url, problem));
  let target = url;
  const idleTimer = setTimeout(
    () => fail(`${target.host} sent nothing for ${idleTimeoutMs / 1000} s.${ALTERNATIVES}`),
    idleTimeoutMs,
  );
  const dispatcher = new Agent({
    // This is called for each host that the redirects lead to.
    factory(origin) {
      target = new URL(origin);
      // Do not retry a broken connection, because `fetch` stalls on a body that undici has resumed.
      const retries = { maxRetries: MAX_RETRIES, minTimeout: retryDelayMs, errorCodes: [] };
      return new RetryAgent(createProxyAgent(target, env, fail), retries);
    },
  });
  try {
    const response = await fetch(redactUrl(url), { dispatcher, headers: createHeaders(url), signal });
    if (!response.ok) {
      const advice = "check the version, the mirror and any firewall, or choose another source with --from";
      const answered = new URL(response.url);
      // A forwarding proxy's own answer looks like the host's.
      const proxy = answered.protocol === "http:" ? findProxy(answered, env) : null;
      const sender = proxy === null ? answered.host : `${answered.host} or the proxy ${proxy.host}`;
      throw createDownloadError(url, `${sender} answered ${response.status}; ${advice}`);
    }
    const total = Number(response.headers.get("content-length")) || null;
    async function* readBody(): AsyncIterable<Uint8Array> {
      let done = 0;
      for await (const chunk of response.body ?? []) {
        idleTimer.refresh();
        done += chunk.length;
        observer.progress({ step: "downloading", done, total });
        yield chunk;
      }
    }
    await pipeline(readBody, createWriteStream(path));
  } catch (error) {
    // `fetch` wraps every network failure in a TypeError.
    if (!(error instanceof TypeError)) throw error;
    if (error.cause instanceof InstallError) throw error.cause;
    throw createDownloadError(url, describeFailure(error, target, env));
  } finally {
    clearTimeout(idleTimer);
    await dispatcher.destroy();
  }
}

/** Formats a URL without its credentials. */
export function redactUrl(url: URL): string {
  return url.href.replace(/^(\w+:\/\/)[^/@]*@/, "$1");
}

function createHeaders(url: URL): Record<string, string> {
  // The checksum is that of the published bytes, so they must not be re-encoded in transit.
  const headers = { "user-agent": "glomers", "accept-encoding": "identity" };
  // `fetch` rejects credentials in a URL. It does not forward this header to another host.
  const authorization = formatCredentials(url);
  return authorization === null ? headers : { ...headers, authorization };
}

function formatCredentials({ username, password }: URL): string | null {
  if (username === "" && password === "") return null;
  return `Basic ${Buffer.from(percentDecode(`${username}:${password}`)).toString("base64")}`;
}

/** Returns the proxy that the environment sets for a URL's scheme. undici does not know ALL_PROXY. */
function findProxy({ protocol, host }: URL, env: NodeJS.ProcessEnv): URL | null {
  const names = [`${protocol.replace(":", "")}_proxy`, "all_proxy"];
  const name = names.flatMap((lower) => [lower, lower.toUpperCase()]).find((each) => env[each]);
  if (name === undefined) return null;
  const value = env[name] ?? "";
  const address = value.includes("://") ? value : `http://${value}`;
  if (/^https?:/.test(address) && URL.canParse(address)) return new URL(address);
  throw new InstallError(
    `${name}, the proxy for ${host}, does not have the form http://HOST:PORT; correct it, or unset it`,
  );
}

function createProxyAgent(target: URL, env: NodeJS.ProcessEnv, fail: (problem: string) => void): Dispatcher {
  const proxy = findProxy(target, env);
  // undici sends a proxy's credentials only if they include a password.
  const token = proxy && formatCredentials(proxy);
  const noProxy = env.no_proxy || env.NO_PROXY || "";
  // undici would reconnect without end to a proxy that hangs up instead of answering.
  const clientFactory = (origin: URL, options: object): Dispatcher =>
    new Pool(origin, options).on("disconnect", (_origin, _targets, { code }) => {
      if (code !== "UND_ERR_SOCKET") return;
      fail(`the proxy ${origin.host} closed the connection when asked for ${target.host}; ${PROXY_ADVICE}`);
    });
  // Plain HTTP is forwarded rather than tunnelled, because proxies usually allow tunnels only to port 443.
  return new EnvHttpProxyAgent({
    httpProxy: proxy?.href ?? "",
    httpsProxy: proxy?.href ?? "",
    ...(token !== null && { token }),
    noProxy,
    proxyTunnel: false,
    clientFactory,
  });
}

const PROXY_ADVICE = "allow that host in the proxy, or choose another source with --from";

const ALTERNATIVES = `
Behind a proxy, set HTTPS_PROXY. Without a network, you have three options:
  glomers maelstrom install --from FILE    the archive maelstrom.tar.bz2, downloaded elsewhere
  ${mirrorVariable}=URL             a mirror of ${officialReleases}
  ${installationVariable}=FOLDER                 an existing installation`;

/** undici reports a proxy's status only in the text of its error. */
const PROXY_STATUS = /^Proxy .*\((\d{3})\)/;

/** Says why a request to `target` failed, and what to do. */
function describeFailure(error: Error, target: URL, env: NodeJS.ProcessEnv): string {
  let cause = error;
  while (cause.cause instanceof Error) cause = cause.cause;
  const { host } = target;
  const code = errorCode(cause);
  // When several addresses fail, Node throws an AggregateError with an empty message.
  const reason = cause.message.trim() || code;
  const proxyStatus = PROXY_STATUS.exec(reason)?.[1];
  if (proxyStatus !== undefined) {
    const advice =
      proxyStatus === "407"
        ? "add the proxy's name and password, as in http://NAME:PASSWORD@HOST:PORT"
        : PROXY_ADVICE;
    return `the proxy ${findProxy(target, env)?.host} answered ${proxyStatus} when asked for ${host}; ${advice}`;
  }
  if (code === "ERR_INVALID_URL")
    return `${host} redirects to an address that is not a URL; choose another source with --from`;
  if (/CERT|SELF_SIGNED|UNABLE_TO_(VERIFY|GET_ISSUER)|ALTNAME/.test(code)) {
    return (
      `the certificate of ${host} is not trusted (${reason}); if it is your organisation's own, ` +
      "set NODE_EXTRA_CA_CERTS to the file with its CA certificate, or choose another source with --from"
    );
  }
  if (code === "UND_ERR_SOCKET" || code === "ECONNRESET")
    return `the connection to ${host} broke off; try again, or choose another source with --from`;
  if (code === "UND_ERR_REQ_RETRY" && "statusCode" in cause)
    return `${host} answered ${cause.statusCode}; try again later, or choose another source with --from`;
  const proxy = findProxy(target, env);
  if (proxy !== null)
    return `the request to ${host} failed (${reason}); check the proxy ${proxy.host}, or choose another source with --from`;
  return `the request to ${host} failed (${reason}).${ALTERNATIVES}`;
}

function createDownloadError(url: URL, problem: string): InstallError {
  return new InstallError(`${redactUrl(url)} cannot be fetched: ${problem}`);
}
