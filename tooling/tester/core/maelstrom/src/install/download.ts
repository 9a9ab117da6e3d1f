/**
 * Downloads a file with `fetch`.
 *
 * A release redirects to another host, which a firewall may block. So we follow redirects ourselves, and each
 * error names the host that failed.
 */
import { createWriteStream } from "node:fs";
import { unescape as percentDecode } from "node:querystring";
import { pipeline } from "node:stream/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { officialReleases } from "../release.ts";
import { errorCode, InstallError, type InstallObserver } from "./install-error.ts";
import { installationVariable } from "./locate.ts";
import { isHttp, openRoute } from "./proxy.ts";

/** The environment variable with the URL of a mirror that replaces the official site. */
export const mirrorVariable = "GLOMERS_MAELSTROM_MIRROR";

const MAX_REDIRECTS = 20;
const MAX_RETRIES = 3;
const IDLE_TIMEOUT_MS = 60_000;
const REDIRECT_STATUSES = [301, 302, 303, 307, 308];
const BUSY_STATUSES = [429, 500, 502, 503, 504];

const OTHER_SOURCE = "choose another source with --from";
const PROXY_ADVICE = `allow that host in the proxy, or ${OTHER_SOURCE}`;
const ALTERNATIVES = `
Behind a proxy, set HTTPS_PROXY. Without a network, you have three options:
  glomers maelstrom install --from FILE    the archive maelstrom.tar.bz2, downloaded elsewhere
  ${mirrorVariable}=URL             a mirror of ${officialReleases}
  ${installationVariable}=FOLDER                 an existing installation`;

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
  const { signal, retryDelayMs = 500 } = context;
  let target = url;
  let redirectCount = 0;
  let retryCount = 0;
  while (true) {
    const { response, responder } = await request(url, target, path, context);
    const { ok, status, headers } = response;
    if (ok) return;
    const location = headers.get("location");
    if (REDIRECT_STATUSES.includes(status) && location !== null) {
      const next = URL.parse(location, target.href);
      if (next === null || !isHttp(next))
        throw createDownloadError(
          url,
          `${responder} redirects to an address that is not a URL; ${OTHER_SOURCE}`,
        );
      redirectCount += 1;
      if (redirectCount === MAX_REDIRECTS)
        throw createDownloadError(url, `${responder} redirects without end; ${OTHER_SOURCE}`);
      target = next;
    } else if (!BUSY_STATUSES.includes(status)) {
      const advice = `check the version, the mirror and any firewall, or ${OTHER_SOURCE}`;
      throw createDownloadError(url, `${responder} answered ${status}; ${advice}`);
    } else if (retryCount === MAX_RETRIES || headers.has("retry-after")) {
      // Do not retry after `Retry-After`. Our retries would come before that time, and be refused too.
      throw createDownloadError(url, `${responder} answered ${status}; try again later, or ${OTHER_SOURCE}`);
    } else {
      await sleep(retryDelayMs * 2 ** retryCount, undefined, { signal });
      retryCount += 1;
    }
  }
}

/**
 * Makes one request to `target`, and saves the body if the response is a success. `responder` names whoever
 * answered, for error messages.
 *
 * @param url - the address at which the download began
 */
async function request(
  url: URL,
  target: URL,
  path: string,
  context: DownloadContext,
): Promise<{ readonly response: Response; readonly responder: string }> {
  const { env, observer, idleTimeoutMs = IDLE_TIMEOUT_MS } = context;
  const { host } = target;
  using route = openRoute(target, env);
  const stall = new AbortController();
  using idleTimer = setTimeout(() => stall.abort(), idleTimeoutMs);
  const signal = AbortSignal.any([context.signal, stall.signal]);
  const headers = createHeaders(url, target);
  let hasAnswered = false;
  try {
    const response = await fetch(redactUrl(target), { headers, redirect: "manual", signal });
    hasAnswered = true;
    idleTimer.refresh();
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
    if (response.ok) await pipeline(readBody, createWriteStream(path));
    else await response.body?.cancel();
    // Over plain HTTP, we cannot tell a proxy's error response from the host's, so name both.
    const isForwarded = route.proxy !== null && target.protocol === "http:";
    return { response, responder: isForwarded ? `${host} or the proxy ${route.proxy}` : host };
  } catch (error) {
    const retryAdvice = `try again, or ${OTHER_SOURCE}`;
    if (stall.signal.aborted) {
      const advice = hasAnswered ? `; ${retryAdvice}` : adviseOnReaching(route.proxy);
      throw createDownloadError(url, `${host} sent nothing for ${idleTimeoutMs / 1000} s${advice}`);
    }
    // `fetch` wraps every network failure in a TypeError.
    if (!(error instanceof TypeError)) throw error;
    if (hasAnswered) throw createDownloadError(url, `the connection to ${host} broke off; ${retryAdvice}`);
    throw createDownloadError(url, describeFailure(error, host, route.proxy));
  }
}

/** Formats a URL without its credentials. */
export function redactUrl(url: URL): string {
  return url.href.replace(/^(\w+:\/\/)[^/@]*@/, "$1");
}

function createHeaders({ origin, username, password }: URL, target: URL): Record<string, string> {
  // The checksum is that of the published bytes, so they must not be re-encoded in transit.
  const headers = { "user-agent": "glomers", "accept-encoding": "identity" };
  // `fetch` rejects credentials in a URL, so they become a header. Another origin must not see them.
  if ((username === "" && password === "") || target.origin !== origin) return headers;
  const credentials = Buffer.from(percentDecode(`${username}:${password}`)).toBase64();
  return { ...headers, authorization: `Basic ${credentials}` };
}

/** `fetch` reports a proxy's status only in the text of its error. */
const PROXY_STATUS = /^Proxy .*\((\d{3})\)/;

/** Says why a request got no response, and what to do. */
function describeFailure(error: Error, host: string, proxy: string | null): string {
  let cause = error;
  while (cause.cause instanceof Error) cause = cause.cause;
  const code = errorCode(cause);
  // When several addresses fail, Node throws an AggregateError with an empty message.
  const reason = cause.message.trim() || code;
  const proxyStatus = PROXY_STATUS.exec(reason)?.[1];
  if (proxyStatus !== undefined) {
    const advice =
      proxyStatus === "407"
        ? "add the proxy's name and password, as in http://NAME:PASSWORD@HOST:PORT"
        : PROXY_ADVICE;
    return `the proxy ${proxy} answered ${proxyStatus} when asked for ${host}; ${advice}`;
  }
  if (/CERT|SELF_SIGNED|UNABLE_TO_(VERIFY|GET_ISSUER)|ALTNAME/.test(code)) {
    return (
      `the certificate of ${host} is not trusted (${reason}); if it is your organisation's own, ` +
      `set NODE_EXTRA_CA_CERTS to the file with its CA certificate, or ${OTHER_SOURCE}`
    );
  }
  if (code !== "UND_ERR_SOCKET" && code !== "ECONNRESET")
    return `the request to ${host} failed (${reason})${adviseOnReaching(proxy)}`;
  if (proxy === null) return `the connection to ${host} broke off; try again, or ${OTHER_SOURCE}`;
  return `the proxy ${proxy} closed the connection when asked for ${host}; ${PROXY_ADVICE}`;
}

/** Ends a sentence about a host that could not be reached. */
function adviseOnReaching(proxy: string | null): string {
  return proxy === null ? `.${ALTERNATIVES}` : `; check the proxy ${proxy}, or ${OTHER_SOURCE}`;
}

function createDownloadError(url: URL, problem: string): InstallError {
  return new InstallError(`${redactUrl(url)} cannot be fetched: ${problem}`);
}
