/**
 * Starts the worker of `worker/main.ts`.
 *
 * It starts from a `data:` URL, because the opaque origin of such a URL is its sandbox. But a long URL loads
 * slowly: Chromium takes over half a second for the whole script. So the URL holds only a loader, which receives
 * the script as its first message. WebKit, which is recognised by its engine JavaScriptCore, does not load a
 * blob in such a worker, and gets the long URL.
 */
import { readEmbedded } from "../embedded.ts";
import { isJavaScriptCore } from "../worker/stack.ts";

/** The worker makes the blob's URL itself, because it cannot load one of the page's origin. */
const LOADER = `addEventListener("message", ({ data }) => importScripts(URL.createObjectURL(data)), { once: true });`;

let scriptBlob: Blob | undefined;
let scriptUrl: string | undefined;

/** Await `documentParsed` first. */
export function createWorker(): Worker {
  if (isJavaScriptCore()) {
    scriptUrl ??= toDataUrl(readScript());
    return new Worker(scriptUrl);
  }
  scriptBlob ??= new Blob([readScript()], { type: "text/javascript" });
  const worker = new Worker(toDataUrl(LOADER));
  worker.postMessage(scriptBlob);
  return worker;
}

function readScript(): string {
  // Without a sourceURL, stack traces would contain the blob's URL, which is random.
  return `${readEmbedded("worker")}\n//# sourceURL=glomers.js`;
}

function toDataUrl(script: string): string {
  return `data:text/javascript;charset=utf-8,${encodeURIComponent(script)}`;
}
