/**
 * The HTTP server of `glomers play`. It serves the playground page and, for a program on disk, two endpoints:
 *
 *     POST /run      takes options and a seed, and replies with the outcome; disconnecting cancels the run
 *     GET  /changes  sends a server-sent event whenever the program's files change
 */
import { createServer, type Server, type ServerResponse } from "node:http";
import { json } from "node:stream/consumers";
import { brotliDecompressSync } from "node:zlib";
import type { Subject } from "@gossip-glomers/engine";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { isAllowedHost, LOOPBACK_HOSTS, respond } from "./http.ts";
import type { ProgramRunner, RunRequest } from "./program-runner.ts";

export interface PlayServerConfig {
  /** The playground's HTML, compressed with Brotli. */
  readonly page: Uint8Array;
  /** Null if the user writes the node in the page. */
  readonly runner: ProgramRunner | null;
  /** The challenge on which a program is tested if the URL names none. */
  readonly challengeId: string | null;
}

export function createPlayServer({ page, runner, challengeId }: PlayServerConfig): Server {
  const standaloneHtml = brotliDecompressSync(page).toString("utf8");
  const html =
    runner === null ? standaloneHtml : adaptPageToProgram(standaloneHtml, runner.subject, challengeId);
  return createServer(async (request, response) => {
    if (!isAllowedHost(LOOPBACK_HOSTS, request.headers.host)) {
      return respond(response, 403, "This name is not served.");
    }
    const route = `${request.method} ${request.url}`;
    if (route === "GET /") return respond(response, 200, html);
    if (runner === null) return respond(response, 404, "There is nothing here.");
    if (route === "GET /changes") return void streamChanges(runner, response);
    // Requiring JSON prevents cross-site request forgery: another site can post a form here, but not JSON.
    if (route === "POST /run" && request.headers["content-type"] === "application/json") {
      const disconnected = watchDisconnection(response);
      const body = await json(request).catch(() => null);
      const outcome = await runner.run(parseRunRequest(body), disconnected);
      return respond(response, 200, JSON.stringify(outcome), "application/json");
    }
    respond(response, 404, "There is nothing here.");
  });
}

/**
 * Embeds the program's name in the page. Also changes the content security policy to allow requests to this
 * server and forbid `eval`.
 */
export function adaptPageToProgram(
  html: string,
  { kind, file }: Pick<Subject, "kind" | "file">,
  challengeId: string | null,
): string {
  const data = JSON.stringify({ name: file, kind, challengeId, cliName: getCliName() }).replaceAll(
    "<",
    "\\u003c",
  );
  const script = `<script type="application/json" id="program">${data}</script>`;
  // Insert the script with a function, because a replacement string would expand `$&` in the file name.
  return html
    .replace("default-src 'none'", "default-src 'none'; connect-src 'self'")
    .replace(" 'unsafe-eval'", "")
    .replace('<div id="app">', (app) => script + app);
}

async function streamChanges(runner: ProgramRunner, response: ServerResponse): Promise<void> {
  response.writeHead(200, { "Content-Type": "text/event-stream", "Cache-Control": "no-store" });
  for await (const version of runner.watchVersions(watchDisconnection(response))) {
    response.write(`data: ${version}\n\n`);
  }
}

function watchDisconnection(response: ServerResponse): AbortSignal {
  const controller = new AbortController();
  response.on("close", () => controller.abort("the page no longer wants the result"));
  return controller.signal;
}

/** A field that is missing or of the wrong type gets a default. */
function parseRunRequest(body: unknown): RunRequest {
  const { options, seed, challengeId }: { readonly [name in keyof RunRequest]?: unknown } =
    typeof body === "object" && body !== null ? body : {};
  return {
    options: typeof options === "string" ? options : "",
    seed: Number.isSafeInteger(seed) ? Number(seed) : 0,
    challengeId: typeof challengeId === "string" ? challengeId : null,
  };
}
