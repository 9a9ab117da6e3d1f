/** What somebody drops onto the page: folders, files and archives, all as files with their paths. Nothing of it leaves the page. */
import { Gunzip, unzipSync } from "fflate";
import { parseTar } from "nanotar";
import type { Dropped } from "./dropped.ts";

/** Takes all files at once: the browser forgets what was dropped when its event is over. */
export async function droppedIn({ items }: DataTransfer): Promise<Dropped> {
  const found = [...items].map(async (item: Item) => {
    const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()];
    if (entry?.isDirectory !== true) return file === null ? [] : [[file.name, file] as const];
    if (location.protocol !== "file:") return filesBelow(entry);
    // On a page that was opened from a disk, Chromium reads a folder only in this way, and other browsers only in the usual one.
    const folder = await item.getAsFileSystemHandle?.();
    return folder instanceof FileSystemDirectoryHandle
      ? filesWithin(folder, folder.name)
      : filesBelow(entry).catch(() => {
          throw new Error(UNREADABLE_FOLDER);
        });
  });
  return unpacked((await Promise.all(found)).flat());
}

/** Not all browsers have it. */
interface Item extends DataTransferItem {
  getAsFileSystemHandle?(): Promise<FileSystemHandle | null>;
}

const UNREADABLE_FOLDER =
  "This browser does not let the page read a folder that is dropped. Choose the folder with “Open a run”, or pack it and drop the archive: tar czhf run.tgz store/latest";

export function chosenIn(files: FileList): Promise<Dropped> {
  return unpacked([...files].map((file) => [file.webkitRelativePath || file.name, file]));
}

type Named = readonly [path: string, file: File];

async function filesBelow(entry: FileSystemEntry): Promise<readonly Named[]> {
  const path = entry.fullPath.replace(/^\//, "");
  if (isFile(entry)) return [[path, await new Promise<File>((done, fail) => entry.file(done, fail))]];
  if (!isFolder(entry)) return [];
  const reader = entry.createReader();
  const found: Named[] = [];
  // It gives a hundred at a time, and none at the end.
  for (;;) {
    const some = await new Promise<FileSystemEntry[]>((done, fail) => reader.readEntries(done, fail));
    if (some.length === 0) return found;
    found.push(...(await Promise.all(some.map(filesBelow))).flat());
  }
}

async function filesWithin(folder: FileSystemDirectoryHandle, path: string): Promise<readonly Named[]> {
  const found: Named[] = [];
  for await (const item of folder.values()) {
    const name = `${path}/${item.name}`;
    if (item instanceof FileSystemDirectoryHandle) found.push(...(await filesWithin(item, name)));
    else if (item instanceof FileSystemFileHandle) found.push([name, await item.getFile()]);
  }
  return found;
}

const isFile = (entry: FileSystemEntry): entry is FileSystemFileEntry => entry.isFile;
const isFolder = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory;

/** The page of a run and Maelstrom's pictures say nothing that has to be judged. */
const IGNORED = /\.(html|png|svg)$|(^|\/)(\.|__MACOSX)/;

async function unpacked(files: readonly Named[]): Promise<Dropped> {
  const all = new Map<string, Uint8Array>();
  const add = async (path: string, bytes: Uint8Array<ArrayBuffer>): Promise<void> => {
    if (IGNORED.test(path)) return;
    if (/\.(bz2|xz|zst|7z|rar)$/.test(path))
      throw new Error("of archives, only .zip, .tar and .tar.gz open here");
    if (path.endsWith(".zip")) {
      for (const [name, part] of Object.entries(unzipSync(bytes)))
        if (!name.endsWith("/")) await add(name, part.slice());
    } else if (/\.(tgz|gz)$/.test(path)) {
      const whole = gunzipped(bytes);
      // A run of ours has its trace compressed, and is read as if it were not.
      if (/\.(tgz|tar\.gz)$/.test(path)) await add(path.replace(/\.(tgz|tar\.gz)$/, ".tar"), whole);
      else all.set(path, whole);
    } else if (path.endsWith(".tar")) {
      const parts = parseTar(bytes);
      const link = parts.find(({ type }) => type === "symbolicLink");
      if (link !== undefined && !parts.some(({ type }) => type === "file"))
        throw new Error(
          `it contains only the link ${link.name}, not the files behind it. Pack them with tar -h: tar czhf run.tgz ${link.name}`,
        );
      for (const { name, type, data } of parts)
        if (type === "file" && data !== undefined) await add(name.replace(/^\.\//, ""), data.slice());
    } else all.set(path, bytes);
  };
  for (const [path, file] of files) {
    try {
      await add(path, new Uint8Array(await file.arrayBuffer()));
    } catch (error) {
      throw new Error(`${path} cannot be read: ${reasonOf(error)}.`);
    }
  }
  // Files that were chosen together, or packed with `tar -C store/latest .`, are one run, though no folder is named.
  const isLoose = all.size > 1 && [...all.keys()].some((path) => !path.includes("/"));
  return isLoose ? new Map([...all].map(([path, bytes]) => [`run/${path}`, bytes])) : all;
}

/** The libraries only say where they stumbled: fflate with a numbered error, nanotar by reading past the end. */
function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const isOfLibrary = error instanceof RangeError || ("code" in error && !(error instanceof DOMException));
  return isOfLibrary ? `it seems to be incomplete or damaged (${error.message})` : error.message;
}

/** A long trace is compressed in several pieces, of which the browser's own stream would take only the first. */
function gunzipped(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  new Gunzip((chunk) => chunks.push(chunk.slice())).push(bytes, true);
  const whole = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const chunk of chunks) {
    whole.set(chunk, at);
    at += chunk.length;
  }
  return whole;
}
