/** The entry point of the thread in which a server's failure is recorded. `record-server.ts` starts it. */
import { register } from "node:module";
import { parentPort, workerData } from "node:worker_threads";
import { type CreateEnvironment, inVirtualTime, recordRun } from "@gossip-glomers/engine";
import {
  createHooks,
  HOOKS_GLOBAL,
  Recorder,
  recordExecutions,
  ScriptRecorder,
} from "@gossip-glomers/guests/recording";
import type { Node } from "@gossip-glomers/protocol";
import type { NodeGuard } from "@gossip-glomers/simulator";
import { forbiddenGlobals, muteNodeConsole } from "@gossip-glomers/simulator/node";
import { enableTypeScript, resolveSubject } from "../program/resolve-subject.ts";
import { createSenderLocator } from "../program/sender-locator.ts";
import { resolveWorkload } from "../workload/resolve-workload.ts";
import { decodeCase } from "./encode-case.ts";
import type { ServerRecordJob } from "./record-server.ts";

const { testCase, workloadReference, root, request }: ServerRecordJob = workerData;
const recorder = new Recorder();
const processes = new Map<string, ScriptRecorder>();
/** Promises settle before the next event, so all code belongs to the node that was entered last. */
let runningNode = "";

const guard: NodeGuard = {
  enter: () => forbiddenGlobals.enter(),
  runAsNode(node, work, claimError) {
    runningNode = node;
    processes.get(node)?.beginTurn();
    return forbiddenGlobals.runAsNode(node, work, claimError);
  },
};

function observeNode(node: Node, now: () => number): void {
  const observer = recorder.addProcess({ node: runningNode, now }, (log) => new ScriptRecorder(log));
  processes.set(runningNode, observer);
  const receive = node.receive.bind(node);
  node.receive = (message, ...rest) => {
    observer.noteInput(Number(Object(message).id));
    observer.noteDecoded(message);
    return receive(message, ...rest);
  };
}

// A workload's file may lie among the author's, and must not be instrumented.
const workload = await resolveWorkload(workloadReference, root.directory);
const { options, seed } = decodeCase(testCase, workload);
muteNodeConsole();
// The hooks that are registered last get the results of the others.
enableTypeScript();
register(new URL("./recording-hooks.js", import.meta.url), { data: root });
Reflect.set(
  globalThis,
  HOOKS_GLOBAL,
  createHooks(() => processes.get(runningNode)),
);
const subject = await resolveSubject(options.subject, root.directory);
if (subject.kind !== "module") throw new Error("The module no longer exports a server.");

const environment: CreateEnvironment = (environmentOptions) => {
  const setUp = (node: Node): void => {
    observeNode(node, () => created.clock.now());
    subject.server(node);
  };
  const created = inVirtualTime(setUp, guard, (node) => createSenderLocator(node, root))(environmentOptions);
  return created;
};
const executions = await recordExecutions(recorder, request, (controls) =>
  recordRun({ ...controls, workload, options, seed, environment }),
);
parentPort?.postMessage(executions);
