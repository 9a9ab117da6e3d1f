/**
 * The folder for a node's journals if GLOMERS_DATA_DIR names none. It must survive a kill, and the next test
 * must not see it. Maelstrom gives a test no name, so two facts stand in for one:
 *
 * - One process, the tester, starts all nodes of a test. It may run several tests in a row.
 * - Each test numbers its clients from c0, and each `init` comes from a new client. So in a cluster of n nodes,
 *   a first start gets its `init` from one of the first n clients, and a restart from a later one.
 *
 * A first start creates a folder, whose name identifies the tester and the node. A restart looks for that name.
 * A tester ends its nodes with SIGKILL, so each start also removes the folders that earlier tests have left.
 */
import { lstatSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { listJournalPaths } from "./data-directory.ts";
import { getErrorCode } from "./file-io.ts";
import { withPathInErrors } from "./journal-error.ts";
import type { ProgramName } from "./journal-format.ts";
import { isLocked } from "./journal-lock.ts";
import { isRunning, processTable } from "./process-table.ts";

/** The sender of `init` in the protocol's examples, and so in most input that is typed by hand. */
const EXAMPLE_CLIENT = "c1";

const GROUP_AND_OTHER_PERMISSIONS = 0o077;

export interface Start {
  readonly program: ProgramName;
  readonly nodeId: string;
  readonly nodeCount: number;
  readonly initSender: string;
}

export interface TemporaryFolder {
  readonly path: string;
  /** Removes the folder, unless the end of input may be a kill. */
  handleEndOfInput(): void;
}

/** What a folder's name says. */
interface Folder {
  readonly path: string;
  readonly testerPid: number;
  /** Identifies the program and the node. */
  readonly owner: string;
  /** The number of the client whose `init` created the folder. */
  readonly client: number;
}

export function openTemporaryFolder(start: Start, logError: (text: string) => void): TemporaryFolder {
  const root = resolve(process.getBuiltinModule("node:os").tmpdir());
  const testerPid = findTester();
  const path = withPathInErrors(root, () => findOrCreateFolder(root, testerPid, start, logError));
  return {
    path,
    handleEndOfInput() {
      // Behind a wrapper, the node outlives a kill: Maelstrom kills only the wrapper, and closes stdin.
      if (testerPid === process.ppid) removeFolder(path);
    },
  };
}

/** Skips wrappers, such as a shell script or `npx`. A wrapper has the same pipe on its stdin as the node. */
function findTester(): number {
  const pipe = processTable.identifyInputPipe(process.pid);
  let pid = process.ppid;
  while (pipe !== undefined && processTable.identifyInputPipe(pid) === pipe) {
    pid = processTable.getParentPid(pid);
  }
  return pid;
}

function findOrCreateFolder(
  root: string,
  testerPid: number,
  { program, nodeId, nodeCount, initSender }: Start,
  logError: (text: string) => void,
): string {
  const prefix = `glomers-journals-${processTable.identifyNamespace()}`;
  const owner = `${encodeURIComponent(program ?? "")}+${encodeURIComponent(nodeId)}`;
  const client = Number(/^c(\d+)$/.exec(initSender)?.[1] ?? 0);

  const earlier: Folder[] = [];
  for (const folder of listPrivateFolders(root, prefix)) {
    if (!isRunning(folder.testerPid)) removeFolder(folder.path);
    else if (folder.testerPid === testerPid && folder.owner === owner) earlier.push(folder);
  }
  const abandoned = earlier.filter(isAbandoned);

  if (client >= nodeCount) {
    // A tester that runs several tests at once has several folders. Never guess between them.
    const [found, ...others] = earlier.length > 1 ? abandoned : earlier;
    if (found !== undefined && others.length === 0 && found.client < client) return found.path;
    if (initSender !== EXAMPLE_CLIENT) {
      logError(
        `${nodeId} seems to have restarted, because its init came from ${initSender}, but it cannot find its ` +
          `journals in ${root}. It starts empty. To keep its data, set GLOMERS_DATA_DIR.`,
      );
    }
  }
  for (const { path } of abandoned) removeFolder(path);
  // `mkdtemp` creates a private folder, whose name nobody can predict and take first.
  return mkdtempSync(join(root, `${prefix}@${testerPid}@${owner}@${client}@`));
}

function listPrivateFolders(root: string, prefix: string): Folder[] {
  const folders: Folder[] = [];
  for (const name of readdirSync(root)) {
    if (!name.startsWith(`${prefix}@`)) continue;
    const path = join(root, name);
    const [, testerPid, owner = "", client] = name.split("@");
    if (isPrivateFolder(path))
      folders.push({ path, testerPid: Number(testerPid), owner, client: Number(client) });
  }
  return folders;
}

/** Any user can create a folder or a symbolic link with one of our names, except on Windows, which has no user IDs. */
function isPrivateFolder(path: string): boolean {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return false;
  if (process.geteuid === undefined) return true;
  return stats.uid === process.geteuid() && (stats.mode & GROUP_AND_OTHER_PERMISSIONS) === 0;
}

/** A folder without journals is not abandoned, because its process may be about to create one. */
function isAbandoned({ path }: Folder): boolean {
  try {
    const journalPaths = listJournalPaths(path);
    return journalPaths.length > 0 && !journalPaths.some(isLocked);
  } catch (error) {
    if (getErrorCode(error) === "ENOENT") return false;
    throw error;
  }
}

function removeFolder(path: string): void {
  try {
    rmSync(path, { recursive: true, force: true });
  } catch {
    // The other nodes are removing the same folders. The next start removes whatever remains.
  }
}
