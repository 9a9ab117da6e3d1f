/**
 * The playground: solve the Gossip Glomers in a browser tab.
 *
 * The page's state is a workspace: a step, the code, the options of a run, and a seed. Whenever it changes, a
 * worker runs the code in virtual time, with the same engine as `glomers test`, and returns the verdict, the
 * trace and an explanation. The compiler instruments the code with line numbers, so every message can be traced
 * to the line that sent it, and the editor marks the line that caused a failure.
 *
 * The page is one HTML file that needs no server. A shared link runs someone else's code, which
 * `worker/main.ts` confines.
 */
import "./require-browser.ts";
import "./style.css";
import { render } from "preact";
import { App } from "./app/app.tsx";
import { createDisplayedRun, type DisplayedRun, type PrecomputedRun } from "./app/displayed-run.ts";
import { ProgramApp } from "./app/program-app.tsx";
import { readEmbedded } from "./embedded.ts";
import { fontsLoaded } from "./fonts.ts";
import { getStep } from "./lessons/steps.ts";
import { createWorker } from "./runner/create-worker.ts";
import { loadWorkspace } from "./workspace/load-workspace.ts";
import { isSameWorkspace, type Workspace } from "./workspace/workspace.ts";

function findPrecomputedRun(workspace: Workspace): DisplayedRun | null {
  const runs: readonly PrecomputedRun[] = JSON.parse(readEmbedded("precomputed"));
  const match = runs.find((run) => isSameWorkspace(run.workspace, workspace));
  return match === undefined ? null : createDisplayedRun(match.workspace, match.response, 0);
}

async function start(root: HTMLElement): Promise<void> {
  const [loaded] = await Promise.all([loadWorkspace(location.hash), fontsLoaded]);
  const { workspace } = loaded;
  root.textContent = "";
  const programJson = readEmbedded("program");
  if (programJson === "") {
    const initialRun = findPrecomputedRun(workspace);
    render(<App createWorker={createWorker} initialWorkspace={loaded} initialRun={initialRun} />, root);
  } else {
    const program = JSON.parse(programJson);
    render(
      <ProgramApp createWorker={createWorker} program={program} initialStep={getStep(workspace.step)} />,
      root,
    );
  }
}

const root = document.getElementById("app");
if (root !== null) void start(root);
