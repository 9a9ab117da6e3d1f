/**
 * The page's side of the worker.
 *
 * One request runs at a time, and only the newest request waits in the queue. This skips intermediate
 * requests while the user drags a partition. We terminate a worker if it does not respond, or if its run was
 * cancelled, stopped or long. A spare worker starts in advance, so that the next run need not wait.
 */

import { createStoppedRun, type RunResponse, type StoppedRun } from "@gossip-glomers/report/play";
import { documentParsed, loadEditorBundle } from "../embedded.ts";
import type {
  ProgressEnvelope,
  RequestEnvelope,
  ResponseEnvelope,
  RunRequest,
  SimulateRequest,
} from "../worker/messages.ts";
import type { Workspace } from "../workspace/workspace.ts";
import type { ProgressListener, Runner } from "./runner.ts";

// An official test takes a few seconds on an idle machine. These timeouts allow for a busy one.
const SHORT_RUN_TIMEOUT_MS = 25_000;
const LONG_RUN_TIMEOUT_MS = 180_000;

interface QueuedRequest {
  readonly request: RunRequest;
  readonly onProgress: ProgressListener;
  readonly resolve: (response: RunResponse | null) => void;
}

interface ActiveRequest extends QueuedRequest {
  readonly id: number;
  readonly timeoutId: number;
}

export class WorkerRunner implements Runner {
  readonly #createWorker: () => Worker;
  #worker: Worker | null = null;
  #spareWorker: Worker | null = null;
  #active: ActiveRequest | null = null;
  #queued: QueuedRequest | null = null;
  #nextId = 1;

  constructor(createWorker: () => Worker) {
    this.#createWorker = createWorker;
  }

  startSpareWorker(): void {
    this.#spareWorker ??= this.#createWorker();
  }

  async prepare(workspace: Workspace): Promise<SimulateRequest | StoppedRun> {
    const { prepareRun } = await loadEditorBundle();
    return prepareRun(workspace);
  }

  async run(request: RunRequest, onProgress: ProgressListener = () => {}): Promise<RunResponse | null> {
    await documentParsed;
    return new Promise((resolve) => {
      this.#queued?.resolve(null);
      this.#queued = { request, onProgress, resolve };
      this.#startQueued();
    });
  }

  cancel(): void {
    this.#queued?.resolve(null);
    this.#queued = null;
    if (this.#active !== null) this.#terminateAndFinish(null);
  }

  #startQueued(): void {
    if (this.#active !== null || this.#queued === null) return;
    const queued = this.#queued;
    const { request } = queued;
    this.#queued = null;
    const id = this.#nextId++;
    const isLong = request.kind === "check" || request.isGrading;
    const timeoutMs = isLong ? LONG_RUN_TIMEOUT_MS : SHORT_RUN_TIMEOUT_MS;
    const timeoutId = window.setTimeout(() => this.#terminateAndFinish(explainTimeout(timeoutMs)), timeoutMs);
    this.#active = { ...queued, id, timeoutId };
    this.#worker ??= this.#takeSpareWorker();
    this.#worker.postMessage({ id, request } satisfies RequestEnvelope);
  }

  #takeSpareWorker(): Worker {
    const worker = this.#spareWorker ?? this.#createWorker();
    this.#spareWorker = null;
    worker.onmessage = ({ data }: MessageEvent<ResponseEnvelope | ProgressEnvelope>) => {
      if (data.id !== this.#active?.id) return;
      if ("simulatedSeconds" in data) return this.#active.onProgress(data.simulatedSeconds);
      const { response } = data;
      // The code of a stopped run may still be running, so its worker cannot be reused.
      if (response.kind === "stopped" || leavesMuchGarbage(this.#active.request))
        this.#terminateAndFinish(response);
      else this.#finish(response);
    };
    return worker;
  }

  #terminateAndFinish(response: RunResponse | null): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.#finish(response);
  }

  #finish(response: RunResponse | null): void {
    const active = this.#active;
    if (active === null) return;
    this.#active = null;
    clearTimeout(active.timeoutId);
    active.resolve(response);
    this.startSpareWorker();
    this.#startQueued();
  }
}

/**
 * Whether to terminate the worker after this run to free its memory. Browsers let the heap grow to several
 * times its live size, so one long run's garbage would add to the next run's peak.
 */
function leavesMuchGarbage(request: RunRequest): boolean {
  return request.kind === "simulate" && request.planned != null && request.planned.kind !== "extra";
}

function explainTimeout(timeoutMs: number): StoppedRun {
  const because = `It was stopped after ${timeoutMs / 1000} seconds without a result. Press Run to try again.`;
  return createStoppedRun("The run took too long.", because);
}
