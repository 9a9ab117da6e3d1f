/**
 * Resumable HTTP download, with exponential backoff after transient failures.
 *
 * If an earlier attempt or process left a partial file, we resume it with a range request. Resuming from a
 * different server is safe, because the caller verifies the checksum afterwards.
 *
 * This uses `node:http` because `fetch` has no proxy support on Node 20.
 */
import { closeSync, openSync, rmSync, statSync, writeFileSync } from "node:fs";
import { type Agent, type IncomingMessage, request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import { HttpProxyAgent } from "http-proxy-agent";
import { HttpsProxyAgent } from "https-proxy-agent";
import { getProxyForUrl } from "proxy-from-env";
import { officialReleases } from "../release.ts";
import { errorCode, errorMessage, InstallError, type InstallObserver } from "./install-error.ts";
import { installationVariable } from "./locate.ts";

/** The environment variable with the URL of a mirror that replaces the official site. */
export const mirrorVariable = "GLOMERS_MAELSTROM_MIRROR";

/** The limit on consecutive attempts that make no progress. */
const MAX_ATTEMPTS = 4;
const INITIAL_BACKOFF_MS = 500;
const MAX_BACKOFF_MS = 30_000;
const IDLE_TIMEOUT_MS = 30_000;
const MAX_REDIRECTS = 10;

/** Request Timeout, Too Early and Too Many Requests. Every 5xx status is retried as well. */
const RETRYABLE_CLIENT_ERRORS: readonly number[] = [408, 425, 429];

/** Captures the first byte and the full size in `bytes 100-199/200`. A star can stand for range or size. */
const CONTENT_RANGE = /^bytes (?:(\d+)-\d+|\*)\/(\d+|\*)$/;

/** A failure that a retry may fix. */
class TransientError extends Error {
  /** The server's `Retry-After`, if it sent one. */
  retryAfterMs: number | null = null;
}

export interface DownloadContext {
  readonly observer: InstallObserver;
  readonly signal: AbortSignal;
  /** How long the server may send nothing before the attempt fails. */
  readonly idleTimeoutMs?: number;
  /** Sleeps. Rejects immediately on interruption. */
  pause(ms: number): Promise<void>;
}

/**
 * @throws {InstallError} if the download fails for good; the partial file is kept
 * @throws the system's error if `path` cannot be written
 */
export async function download(url: URL, path: string, context: DownloadContext): Promise<void> {
  let farthest = fileSize(path);
  let failures = 0;
  while (true) {
    try {
      return await attemptDownload(url, path, context);
    } catch (error) {
      if (!(error instanceof TransientError) || context.signal.aborted) throw error;
      const size = fileSize(path);
      // Reset the count when the download gets further than before. A connection that drops every few
      // megabytes can then finish, but we give up on a download that keeps restarting.
      failures = size > farthest ? 1 : failures + 1;
      farthest = Math.max(farthest, size);
      if (failures >= MAX_ATTEMPTS) throw unreachableError(url, error, size);
      const pauseMs = Math.min(
        error.retryAfterMs ?? INITIAL_BACKOFF_MS * 2 ** (failures - 1),
        MAX_BACKOFF_MS,
      );
      const from = size > 0 ? `, from ${formatMegabytes(size)} on` : "";
      context.observer.note(
        `${redactUrl(url)}: ${error.message}; trying again in ${pauseMs / 1000} s${from}`,
      );
      await context.pause(pauseMs);
    }
  }
}

/**
 * Requests the bytes that `path` lacks, and acts on the response:
 *
 *     200                            the whole file, also from a server that does not support ranges
 *     206 from the requested byte    the rest, which is appended
 *     416 with the size of `path`    nothing: an earlier process received the whole file before it ended
 *     any other 206 or 416           `path` is part of another file, so it is deleted before the next attempt
 *     any other status               an error
 */
async function attemptDownload(url: URL, path: string, context: DownloadContext): Promise<void> {
  const offset = fileSize(path);
  const message = await requestFrom(url, offset, context);
  const { statusCode: status = 0, headers } = message;
  const [, firstByte, fullSize] = CONTENT_RANGE.exec(headers["content-range"] ?? "") ?? [];
  const isResumed = status === 206 && Number(firstByte) === offset;
  const isAlreadyComplete = status === 416 && Number(fullSize) === offset;
  if (status !== 200 && !isResumed) {
    message.destroy();
    if (isAlreadyComplete) return;
    if (status !== 206 && status !== 416) throw statusError(url, message);
    rmSync(path, { force: true });
    throw new TransientError("the archive on the server has changed");
  }
  const start = isResumed ? offset : 0;
  const length = Number(headers["content-length"] ?? Number.NaN);
  await saveBody(message, path, start, length >= 0 ? start + length : null, context);
}

/** Writes each chunk synchronously, because buffered data would be lost when the connection drops. */
async function saveBody(
  message: IncomingMessage,
  path: string,
  start: number,
  total: number | null,
  { observer, signal, idleTimeoutMs = IDLE_TIMEOUT_MS }: DownloadContext,
): Promise<void> {
  const file = openSync(path, start > 0 ? "a" : "w");
  const idleTimer = setTimeout(() => message.destroy(idleError(idleTimeoutMs)), idleTimeoutMs);
  let done = start;
  try {
    for await (const chunk of message) {
      idleTimer.refresh();
      writeFileSync(file, chunk);
      done += chunk.length;
      observer.progress({ step: "downloading", done, total });
    }
  } catch (error) {
    // Node reports every failure of the socket during a body as ECONNRESET, whatever its cause.
    const isConnectionReset = errorCode(error) === "ECONNRESET" && !signal.aborted;
    throw isConnectionReset ? new TransientError("the connection broke off") : error;
  } finally {
    clearTimeout(idleTimer);
    closeSync(file);
  }
}

/** Requests the bytes from `offset` on, follows redirects, and returns the response with its body unread. */
async function requestFrom(
  initialUrl: URL,
  offset: number,
  { signal, idleTimeoutMs = IDLE_TIMEOUT_MS }: DownloadContext,
): Promise<IncomingMessage> {
  // The checksum is that of the published bytes, so they must not be re-encoded in transit.
  const headers = { "user-agent": "glomers", "accept-encoding": "identity" };
  const range = offset > 0 ? { range: `bytes=${offset}-` } : {};
  let url = initialUrl;
  for (let hop = 0; hop <= MAX_REDIRECTS; hop += 1) {
    const message = await new Promise<IncomingMessage>((resolve, reject) => {
      const send = url.protocol === "https:" ? requestHttps : requestHttp;
      const agent = createProxyAgent(url);
      const options = { headers: { ...headers, ...range }, signal, ...(agent !== undefined && { agent }) };
      const request = send(url, options, resolve);
      // Unlike `request.setTimeout`, this also covers a proxy that accepts the connection and then hangs.
      const idleTimer = setTimeout(() => request.destroy(idleError(idleTimeoutMs)), idleTimeoutMs);
      request.on("response", () => clearTimeout(idleTimer));
      request.on("error", (error) => {
        clearTimeout(idleTimer);
        reject(signal.aborted ? error : classifyConnectionError(error, url));
      });
      request.end();
    });
    const { location } = message.headers;
    const { statusCode: status = 0 } = message;
    const isRedirect = status >= 300 && status < 400 && location !== undefined;
    if (!isRedirect) return message;
    message.destroy();
    url = new URL(location, url);
  }
  throw new InstallError(
    `${redactUrl(initialUrl)} redirects more than ${MAX_REDIRECTS} times; choose another source with --from`,
  );
}

/**
 * Applies HTTP_PROXY, HTTPS_PROXY, ALL_PROXY and NO_PROXY. Plain HTTP is forwarded rather than tunnelled,
 * because proxies usually allow tunnels only to port 443.
 */
function createProxyAgent(url: URL): Agent | undefined {
  const proxy = getProxyForUrl(url.href);
  if (proxy === "") return undefined;
  if (!/^https?:/.test(proxy) || !URL.canParse(proxy))
    throw new InstallError(
      `the environment's proxy for ${url.host} does not have the form http://HOST:PORT; ` +
        "correct HTTP_PROXY, HTTPS_PROXY or ALL_PROXY, or add the host to NO_PROXY",
    );
  return url.protocol === "https:" ? new HttpsProxyAgent(proxy) : new HttpProxyAgent(proxy);
}

/** Treats every connection failure as transient, except an untrusted certificate. */
function classifyConnectionError(error: Error, url: URL): Error {
  if (error instanceof TransientError) return error;
  if (/CERT|SELF_SIGNED|UNABLE_TO_(VERIFY|GET_ISSUER)|ALTNAME/.test(errorCode(error))) {
    return new InstallError(
      `the certificate of ${url.host} is not trusted (${errorMessage(error)}); if it is your organisation's own, ` +
        "set NODE_EXTRA_CA_CERTS to the file with its CA certificate, or choose another source with --from",
      error,
    );
  }
  // When several addresses fail, Node throws an AggregateError with an empty message.
  return new TransientError(errorMessage(error) || errorCode(error) || "no connection");
}

function statusError(url: URL, { statusCode: status = 0, headers }: IncomingMessage): Error {
  if (RETRYABLE_CLIENT_ERRORS.includes(status) || status >= 500) {
    const seconds = Number(headers["retry-after"] ?? Number.NaN);
    const error = new TransientError(`the server answered ${status}`);
    error.retryAfterMs = seconds >= 0 ? seconds * 1000 : null;
    return error;
  }
  // Status 407 comes from a proxy that refuses the tunnel, not from the server.
  const advice =
    status === 407
      ? "add the proxy's name and password: HTTPS_PROXY=http://NAME:PASSWORD@HOST:PORT"
      : "check the version and the mirror, or choose another source with --from";
  return new InstallError(`${redactUrl(url)} answered ${status}; ${advice}`);
}

function unreachableError(url: URL, cause: Error, bytesKept: number): InstallError {
  const resumed = bytesKept > 0 ? `\nThe next attempt will resume at ${formatMegabytes(bytesKept)}.` : "";
  return new InstallError(
    `${redactUrl(url)} cannot be fetched: ${cause.message} (${MAX_ATTEMPTS} tries).${resumed}
Behind a proxy, set HTTPS_PROXY. Without a network, you have three options:
  glomers maelstrom install --from FILE    the archive maelstrom.tar.bz2, downloaded elsewhere
  ${mirrorVariable}=URL             a mirror of ${officialReleases}
  ${installationVariable}=FOLDER                 an existing installation`,
    cause,
  );
}

/** Formats a URL for display, without its credentials. */
export function redactUrl(url: URL): string {
  return url.href.replace(/\/\/[^/@]*@/, "//");
}

function idleError(ms: number): TransientError {
  return new TransientError(`no response for ${ms / 1000} s`);
}

export function fileSize(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0;
}

function formatMegabytes(bytes: number): string {
  return `${(bytes / 1e6).toFixed(1)} MB`;
}
