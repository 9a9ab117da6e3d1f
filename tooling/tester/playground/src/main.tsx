/**
 * The playground: solve the Gossip Glomers in a browser tab.
 *
 * The page's state is a workspace: a step, the code, the options of a run, and a seed. Whenever it changes, a
 * worker runs the code in virtual time, with the same engine as `glomers test`, and returns the verdict, the
 * trace and an explanation. The compiler instruments the code with line numbers, so every message can be
 * traced to the line that sent it, and the editor marks the line that caused a failure.
 *
 * The page is one HTML file that needs no server. A shared link runs someone else's code, which
 * `worker/main.ts` confines.
 */
import "./require-browser.ts";
import "./style.css";
import { render } from "preact";
import { App } from "./app/app.tsx";
import { ProgramApp } from "./app/program-app.tsx";
import { readEmbedded } from "./embedded.ts";
import { fontsLoaded } from "./fonts.ts";
import { createWorker } from "./runner/create-worker.ts";
import { createDisplayedRun, type DisplayedRun, type PrecomputedRun } from "./state/displayed-run.ts";
import { loadWorkspace } from "./workspace/load-workspace.ts";
import { savedWork } from "./workspace/saved-work.ts";
import { Session } from "./workspace/session.ts";
import { tabStorage } from "./workspace/storage.ts";
import { isSameWorkspace, type Workspace } from "./workspace/workspace.ts";

function findPrecomputedRun(workspace: Workspace): DisplayedRun | null {
  const runs: readonly PrecomputedRun[] = JSON.parse(readEmbedded("precomputed"));
  const match = runs.find((run) => isSameWorkspace(run.workspace, workspace));
  return match === undefined ? null : createDisplayedRun(match.workspace, match.response, 0);
}

async function start(root: HTMLElement): Promise<void> {
  const [loaded] = await Promise.all([loadWorkspace(location.hash), fontsLoaded]);
  root.textContent = "";
  const programJson = readEmbedded("program");
  if (programJson === "") {
    const session = new Session(savedWork, tabStorage, loaded);
    const initialRun = findPrecomputedRun(session.workspace);
    render(<App createWorker={createWorker} session={session} initialRun={initialRun} />, root);
  } else {
    render(<ProgramApp createWorker={createWorker} program={JSON.parse(programJson)} />, root);
  }
}

const root = document.getElementById("app");
if (root !== null) void start(root);
