/** Checks and explains a run that was made elsewhere, with menus for the run and its workload. */
import { exampleNames, workloadNames } from "@gossip-glomers/engine";
import { createStoppedRun, type RunResponse } from "@gossip-glomers/report/play";
import type { JSX } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { describeFailure } from "../lessons/grading.ts";
import { WorkerRunner } from "../runner/worker-runner.ts";
import { parseRun } from "../state/displayed-run.ts";
import { listRuns, readStoredVerdict, type UploadedFiles } from "../upload/uploaded-files.ts";
import { Explanation } from "./explanation.tsx";

interface Props {
  readonly upload: Promise<UploadedFiles>;
  readonly createWorker: () => Worker;
  readonly onClose: () => void;
}

const NO_FILES: UploadedFiles = new Map();
const NO_RUN_FOUND = "No run found. Expected history.edn, history.txt, trace.jsonl or another history file.";

/** Uploads have a worker of their own, so that they and the node's runs never cancel each other. */
let uploadRunner: WorkerRunner | undefined;

export function UploadedRun({ upload, createWorker, onClose }: Props): JSX.Element {
  const [files, setFiles] = useState(NO_FILES);
  const [selectedPath, setSelectedPath] = useState<string | null>(null);
  const [workload, setWorkload] = useState<string | null>(null);
  const [response, setResponse] = useState<RunResponse | null>(null);
  const paths = useMemo(() => listRuns(files), [files]);
  const path = paths.find((candidate) => candidate === selectedPath) ?? paths.at(-1) ?? null;

  useEffect(() => {
    let isCurrent = true;
    const showFailure = (because: string): void => {
      if (isCurrent) setResponse(createStoppedRun("These files cannot be checked.", because));
    };
    const onRead = (uploaded: UploadedFiles): void => {
      if (isCurrent) setFiles(uploaded);
      if (listRuns(uploaded).length === 0) showFailure(NO_RUN_FOUND);
    };
    setFiles(NO_FILES);
    setResponse(null);
    upload.then(onRead, (error: Error) => showFailure(error.message));
    return () => {
      isCurrent = false;
    };
  }, [upload]);

  useEffect(() => {
    if (path === null) return;
    setResponse(null);
    uploadRunner ??= new WorkerRunner(createWorker);
    const runner = uploadRunner;
    void runner.run({ kind: "check", files, path, workload }).then((checked) => {
      if (checked !== null) setResponse(checked);
    });
    return () => runner.cancel();
  }, [files, path, workload]);

  const run = useMemo(() => response && parseRun(response), [response]);
  return (
    <section class="run-panel" aria-label="Run">
      <div class="upload-bar">
        {path !== null && (
          <>
            <RunMenu files={files} paths={paths} selectedPath={path} onSelect={setSelectedPath} />
            <WorkloadMenu workload={workload} onSelect={setWorkload} />
          </>
        )}
        <button type="button" class="button" onClick={onClose}>
          Back to your node
        </button>
      </div>
      <div class="explanation">
        {response === null ? (
          <p>Checking the run in your browser …</p>
        ) : (
          <Explanation response={response} run={run} />
        )}
      </div>
      <p class="visually-hidden" role="status">
        {response !== null && (describeFailure(response) ?? "The run is valid.")}
      </p>
    </section>
  );
}

interface RunMenuProps {
  readonly files: UploadedFiles;
  readonly paths: readonly string[];
  readonly selectedPath: string;
  readonly onSelect: (path: string) => void;
}

function RunMenu({ files, paths, selectedPath, onSelect }: RunMenuProps): JSX.Element {
  const runs = useMemo(
    () => paths.map((path) => ({ path, verdict: readStoredVerdict(path, files) })),
    [paths],
  );
  const failedCount = runs.filter(({ verdict }) => verdict === "invalid" || verdict === "failed").length;
  return (
    <>
      <label>
        Run
        <select value={selectedPath} onChange={({ currentTarget }) => onSelect(currentTarget.value)}>
          {runs.map(({ path, verdict }) => (
            <option key={path} value={path}>
              {verdict === undefined ? path : `${path}, ${verdict}`}
            </option>
          ))}
        </select>
      </label>
      {runs.length > 1 && failedCount > 0 && (
        <span class="bad">
          {failedCount} of {runs.length} runs failed
        </span>
      )}
    </>
  );
}

interface WorkloadMenuProps {
  /** Null for the workload that the run recorded. */
  readonly workload: string | null;
  readonly onSelect: (workload: string | null) => void;
}

function WorkloadMenu({ workload, onSelect }: WorkloadMenuProps): JSX.Element {
  const names = [...workloadNames, ...exampleNames];
  const select = (value: string): void => onSelect(names.find((name) => name === value) ?? null);
  return (
    <label>
      Workload
      <select value={workload ?? ""} onChange={({ currentTarget }) => select(currentTarget.value)}>
        <option value="">as recorded</option>
        {names.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
    </label>
  );
}
