// Pauses a node in the debugger when it receives SIGUSR2, which `glomers debug` sends before a message.
// Node preloads this file before the node's program.
const { renameSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");

/** Passes a value to `glomers debug`. The write is atomic, so the file is never seen half written. */
function publish(file, text) {
  const path = join(process.env.GLOMERS_STOP, file);
  writeFileSync(`${path}.new`, text);
  renameSync(`${path}.new`, path);
}

function stop() {
  const inspector = require("node:inspector");
  const isFirst = inspector.url() === undefined;
  if (isFirst) inspector.open(9229, "127.0.0.1");
  // If the default port is in use, take any free one.
  if (inspector.url() === undefined) inspector.open(0, "127.0.0.1");
  publish("address", new URL(inspector.url()).host);
  if (isFirst) inspector.waitForDebugger();
  // The node has not read its next message yet. Set a breakpoint in its handler, and continue.
  // biome-ignore lint/suspicious/noDebugger: pausing here is the purpose of this file
  debugger;
}

if (require("node:worker_threads").isMainThread) {
  process.on("SIGUSR2", stop);
  publish("pid", String(process.pid));
}
