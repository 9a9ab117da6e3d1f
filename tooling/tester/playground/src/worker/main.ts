/**
 * The worker's entry point. It simulates a user's node (`simulate.ts`), replays a failed run (`replay.ts`)
 * or checks an uploaded run (`check-upload.ts`).
 *
 * The code runs in a worker so that the page can terminate it if it never returns. The worker is also the
 * sandbox for code from a shared link: it starts from a `data:` URL, whose opaque origin has no storage and
 * cannot reach other pages, and it inherits the page's Content Security Policy, which forbids connections.
 */

import type { RunResponse, StoppedRun } from "@gossip-glomers/report/play";
import { checkUpload } from "./check-upload.ts";
import { explainCrash, explainUnhandledRejection } from "./explain-error.ts";
import type {
  ProgressEnvelope,
  ReplayEnvelope,
  RequestEnvelope,
  ResponseEnvelope,
  SimulateRequest,
} from "./messages.ts";
import { replay } from "./replay.ts";
import { simulate } from "./simulate.ts";

/** How long to wait for the browser to report a syntax error, before assuming that there is none. */
const SYNTAX_ERROR_TIMEOUT_MS = 50;

// Remove the worker's global `name`, so that an undeclared `name` in the user's code throws instead of being
// "".
Reflect.deleteProperty(globalThis, "name");

/** Responds to the current request. Calls after the first are ignored. */
let respond: (response: RunResponse) => void = () => {};
let currentCode = "";
/** The explanation of the current run's first unhandled rejection. */
let firstRejection: StoppedRun | null = null;

addEventListener("message", async ({ data }: MessageEvent<RequestEnvelope | ReplayEnvelope>) => {
  if ("replay" in data) {
    const bundle = new Function(`${data.recorderScript}\nreturn recorderBundle;`)();
    return postMessage(await replay(data.replay, bundle));
  }
  const { id, request } = data;
  let hasResponded = false;
  firstRejection = null;
  respond = (response) => {
    if (hasResponded) return;
    hasResponded = true;
    postMessage({ id, response: addRejection(response, firstRejection) } satisfies ResponseEnvelope);
  };
  try {
    respond(request.kind === "check" ? checkUpload(request) : await simulateAndLocateError(id, request));
  } catch (error) {
    respond(explainCrash(error));
  }
});

// A node on our library goes on after an unhandled rejection, so the run does too.
addEventListener("unhandledrejection", (event) => {
  event.preventDefault();
  firstRejection ??= explainUnhandledRejection(event.reason, currentCode);
});

/**
 * If the run is valid, attaches the unhandled rejection as a note. Otherwise returns the rejection instead,
 * because it best explains the failure.
 */
function addRejection(response: RunResponse, rejection: StoppedRun | null): RunResponse {
  if (rejection === null) return response;
  if (response.kind === "stopped" || response.data.valid !== true) return rejection;
  const { headline, line } = rejection;
  return line === null ? response : { ...response, error: response.error ?? { line, text: headline } };
}

async function simulateAndLocateError(id: number, request: SimulateRequest): Promise<RunResponse> {
  currentCode = request.code;
  const response = await simulate(request, respond, (simulatedSeconds) => {
    if (request.isGrading) postMessage({ id, simulatedSeconds } satisfies ProgressEnvelope);
  });
  // Yield once, because a short run can end before the browser has reported an unhandled rejection.
  await new Promise((resolve) => setTimeout(resolve));
  if (response.kind === "finished" || response.line !== null) return response;
  const line = await findSyntaxErrorLine(request.code);
  return line === null ? response : { ...response, line };
}

/**
 * Finds a syntax error that the compiler lets through, such as `await` in a function that is not async, or a
 * name that is declared twice. The exception from `eval` has no line, but the `error` event of a script that
 * fails to parse does. The script only defines a function, so none of the code runs.
 */
function findSyntaxErrorLine(code: string): Promise<number | null> {
  return new Promise((resolve) => {
    const onError = (event: ErrorEvent): void => {
      event.preventDefault();
      resolve(event.lineno);
    };
    addEventListener("error", onError, { once: true });
    setTimeout(`(function(){${code}\n})`);
    setTimeout(() => resolve(null), SYNTAX_ERROR_TIMEOUT_MS);
  });
}
