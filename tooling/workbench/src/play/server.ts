/**
 * The playground for a browser on this machine: its page alone, or over a program on disk. Then the page asks for runs here:
 *
 *     POST /run      options and seed; the answer is what came of the run, as in a browser
 *     GET  /changes  an event whenever the program's files have changed
 *
 * One run at a time, as its processes need the machine. A new one ends the one before.
 */
import { createServer, type Server, type ServerResponse } from "node:http";
import { json } from "node:stream/consumers";
import { brotliDecompressSync } from "node:zlib";
import { answer, hasName, LOCAL_NAMES } from "../serve/http.ts";
import type { ProgramOrder, ProgramRuns } from "./program-runs.ts";

export interface PlayPlan {
  /** The page, compressed by Brotli. */
  readonly page: Uint8Array;
  /** Null if people write their nodes in the page. */
  readonly program: ProgramRuns | null;
}

export function playServer({ page, program }: PlayPlan): Server {
  const html = brotliDecompressSync(page).toString("utf8");
  const text = program === null ? html : overProgram(html, program.name);
  return createServer(async (request, response) => {
    if (!hasName(LOCAL_NAMES, request.headers.host)) return answer(response, 403, "This name is not served.");
    const asked = `${request.method} ${request.url}`;
    if (asked === "GET /") return answer(response, 200, text);
    if (program === null) return answer(response, 404, "There is nothing here.");
    if (asked === "GET /changes") return void tellChanges(program, response);
    // Another site can send a form here, but no JSON.
    if (asked === "POST /run" && request.headers["content-type"] === "application/json") {
      const outcome = await program.run(orderIn(await json(request).catch(() => null)));
      return answer(response, 200, JSON.stringify(outcome), "application/json");
    }
    answer(response, 404, "There is nothing here.");
  });
}

/** The same page, which evaluates no code but may ask this server. */
function overProgram(html: string, name: string): string {
  const json = JSON.stringify({ name }).replaceAll("<", "\\u003c");
  return html
    .replace("default-src 'none'", "default-src 'none'; connect-src 'self'")
    .replace(" 'unsafe-eval'", "")
    .replace('<div id="app">', `<script type="application/json" id="program">${json}</script><div id="app">`);
}

async function tellChanges(program: ProgramRuns, response: ServerResponse): Promise<void> {
  response.writeHead(200, { "Content-Type": "text/event-stream", "Cache-Control": "no-store" });
  const left = new AbortController();
  response.on("close", () => left.abort());
  for await (const version of program.versions(left.signal)) response.write(`data: ${version}\n\n`);
}

function orderIn(body: unknown): ProgramOrder {
  const { options, seed, row }: { readonly [name in keyof ProgramOrder]?: unknown } =
    typeof body === "object" && body !== null ? body : {};
  return {
    options: typeof options === "string" ? options : "",
    seed: Number.isSafeInteger(seed) ? Number(seed) : 0,
    row: typeof row === "string" ? row : null,
  };
}
