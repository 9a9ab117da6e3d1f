/**
 * Starts the worker of `worker/main.ts`.
 *
 * It starts from a `data:` URL, because the opaque origin of such a URL is its sandbox. The URL holds only a
 * loader, which receives the script as its first message. A URL with the whole script would be costly:
 * Chromium takes over half a second to load it, and WebKit copies it into every frame of every error's stack.
 */
import { readEmbedded } from "../embedded.ts";
import { isJavaScriptCore, shiftLibraryLines } from "../worker/stack.ts";

/** The worker creates the blob URL itself, because it cannot load a URL from the page's origin. */
const BLOB_LOADER = `addEventListener("message", ({ data }) => importScripts(URL.createObjectURL(data)), { once: true });`;
/**
 * The loader for WebKit (detected as JavaScriptCore), which cannot load a blob in a worker with an opaque
 * origin. The indirect `eval` runs the script in the global scope.
 */
const TEXT_LOADER = `addEventListener("message", ({ data }) => (0, eval)(data), { once: true });`;

let scriptBlob: Blob | undefined;

/** Await `documentParsed` first. */
export function createWorker(): Worker {
  if (isJavaScriptCore()) return startLoader(TEXT_LOADER, shiftLibraryLines(readScript()));
  scriptBlob ??= new Blob([readScript()], { type: "text/javascript" });
  return startLoader(BLOB_LOADER, scriptBlob);
}

function startLoader(loader: string, script: Blob | string): Worker {
  const worker = new Worker(`data:text/javascript;charset=utf-8,${encodeURIComponent(loader)}`);
  worker.postMessage(script);
  return worker;
}

function readScript(): string {
  // Without a sourceURL, the stack traces of a blob would contain its URL, which is random.
  return `${readEmbedded("worker")}\n//# sourceURL=glomers.js`;
}
