/** Reads uploaded files into memory, and replaces archives by their contents. */
import { PAGE_HEAD_BYTES } from "@gossip-glomers/report";
import { Gunzip, unzipSync } from "fflate";
import { parseTar } from "nanotar";
import type { UploadedFiles } from "./uploaded-files.ts";

export interface NamedFile {
  readonly path: string;
  readonly file: File;
}

/** Reports, Maelstrom's plots and hidden files are not needed to check a run. */
const IGNORED_PATH = /\.(html|png|svg)$|(^|\/)(\.|__MACOSX)/;
const ARCHIVE = /\.(zip|tar|tgz|tar\.gz)$/;
const UNSUPPORTED_ARCHIVE = /\.(bz2|xz|zst|7z|rar)$/;

/** @throws {Error} with a message for the user, if a file cannot be read */
export async function unpackFiles(files: readonly NamedFile[]): Promise<UploadedFiles> {
  const contents = new Map<string, Uint8Array>();
  const hasSeveralArchives = files.filter(({ path }) => ARCHIVE.test(path)).length > 1;
  for (const { path, file } of files) {
    const unpacked = new Map<string, Uint8Array>();
    try {
      await addFile(unpacked, path, new Uint8Array(await file.arrayBuffer()));
    } catch (error) {
      throw new Error(`${path} cannot be read: ${describeFailure(error)}.`);
    }
    // Unpack each archive into a separate folder, because several may contain `store/latest`.
    const prefix = hasSeveralArchives && ARCHIVE.test(path) ? `${path}/` : "";
    for (const [innerPath, bytes] of unpacked) contents.set(prefix + innerPath, bytes);
  }
  // Put loose files into one run folder. They were selected together, or packed with `tar -C store/latest .`.
  const needsFolder = contents.size > 1 && [...contents.keys()].some((path) => !path.includes("/"));
  if (!needsFolder) return contents;
  return new Map([...contents].map(([path, bytes]) => [`run/${path}`, bytes]));
}

async function addFile(contents: Map<string, Uint8Array>, path: string, bytes: Uint8Array): Promise<void> {
  // The menu of runs shows the outcome that a run's page stores near its start.
  if (path.endsWith("/page.html")) contents.set(path, bytes.slice(0, PAGE_HEAD_BYTES));
  if (IGNORED_PATH.test(path)) return;
  if (UNSUPPORTED_ARCHIVE.test(path)) throw new Error("only .zip, .tar and .tar.gz archives are supported");
  if (path.endsWith(".zip")) await addZip(contents, bytes);
  else if (path.endsWith(".tar")) await addTar(contents, bytes);
  else if (path.endsWith(".tgz") || path.endsWith(".tar.gz")) await addTar(contents, await gunzip(bytes));
  // `trace.jsonl.gz` keeps its name. The engine expects `Files.read` to decompress it.
  else if (path.endsWith(".gz")) contents.set(path, await gunzip(bytes));
  else contents.set(path, bytes);
}

async function addZip(contents: Map<string, Uint8Array>, archive: Uint8Array): Promise<void> {
  for (const [path, bytes] of Object.entries(unzipSync(archive))) {
    if (!path.endsWith("/")) await addFile(contents, stripDotSlash(path), bytes.slice());
  }
}

async function addTar(contents: Map<string, Uint8Array>, archive: Uint8Array): Promise<void> {
  const entries = parseTar(archive);
  const link = entries.find(({ type }) => type === "symbolicLink");
  if (link !== undefined && !entries.some(({ type }) => type === "file")) {
    throw new Error(
      `it contains only the link ${link.name}, not the files behind it. Pack them with tar -h: tar czhf run.tgz ${link.name}`,
    );
  }
  for (const { name, type, data } of entries) {
    if (type === "file" && data !== undefined) await addFile(contents, stripDotSlash(name), data.slice());
  }
}

/** Otherwise, `./history.edn` would be ignored as a hidden file. */
function stripDotSlash(path: string): string {
  return path.replace(/^\.\//, "");
}

/** A long trace has several gzip members. The browser's `DecompressionStream` would read only the first. */
async function gunzip(compressed: Uint8Array): Promise<Uint8Array> {
  const chunks: BlobPart[] = [];
  new Gunzip((chunk) => chunks.push(chunk.slice())).push(compressed, true);
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}

/** On a damaged archive, fflate throws an error with a numeric code, and nanotar reads past the end. */
function describeFailure(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const isFromFflate = "code" in error && !(error instanceof DOMException);
  const isDamaged = isFromFflate || error instanceof RangeError;
  return isDamaged ? `it seems to be incomplete or damaged (${error.message})` : error.message;
}
