/**
 * Replays a failed run to record the lines that it executed. The replay uses a separate worker, so that it
 * never delays a verdict.
 */
import type { RunCode } from "@gossip-glomers/trace";
import { useEffect, useState } from "preact/hooks";
import { documentParsed, readEmbedded } from "../embedded.ts";
import type { DisplayedRun } from "../state/displayed-run.ts";
import type { ReplayEnvelope } from "../worker/messages.ts";

/** Dragging a partition makes many runs per second. Only the last is worth replaying. */
const REPLAY_DELAY_MS = 300;
const REPLAY_TIMEOUT_MS = 25_000;

/**
 * A placeholder until the replay ends. The report's layout depends on whether it has code, so this keeps its
 * controls from moving when the listing arrives.
 */
const NO_CODE: RunCode = { sources: [], executions: [] };

interface Recording {
  readonly run: DisplayedRun;
  readonly code: RunCode | null;
}

/** Returns null unless the displayed run failed. The code is empty until a replay has succeeded. */
export function useRecordedCode(createWorker: () => Worker, displayed: DisplayedRun | null): RunCode | null {
  const [recording, setRecording] = useState<Recording | null>(null);

  useEffect(() => {
    if (displayed === null || recording?.run === displayed) return;
    const { workspace, response } = displayed;
    if (response.kind === "stopped" || response.data.valid === true) return;
    const [finding] = response.data.findings;
    if (finding === undefined) return;
    const { code: source, options, seed } = workspace;
    const replay = { source, options, seed, trace: response.trace, finding };

    let worker: Worker | undefined;
    let isStopped = false;
    const stop = (): void => {
      isStopped = true;
      clearTimeout(timer);
      worker?.terminate();
    };
    const start = async (): Promise<void> => {
      await documentParsed;
      if (isStopped) return;
      timer = window.setTimeout(stop, REPLAY_TIMEOUT_MS);
      worker = createWorker();
      worker.onmessage = ({ data: code }: MessageEvent<RunCode | null>) => {
        stop();
        setRecording({ run: displayed, code });
      };
      worker.postMessage({ replay, recorderScript: readEmbedded("recorder") } satisfies ReplayEnvelope);
    };
    let timer = window.setTimeout(start, REPLAY_DELAY_MS);
    return stop;
  }, [displayed]);

  if (displayed?.response.kind !== "finished" || displayed.response.data.valid === true) return null;
  return recording?.run === displayed ? (recording.code ?? NO_CODE) : NO_CODE;
}
