/** The entry point of the thread in which a server's failure is shrunk. `shrink-in-thread.ts` starts it. */
import "../abort-signal-any.ts";
import { parentPort, workerData } from "node:worker_threads";
import { muteNodeConsole } from "@gossip-glomers/simulator/node";
import { resolveSubject } from "../program/resolve-subject.ts";
import { decodeCase, encodeCase } from "../run/encode-case.ts";
import { runTrial } from "../run/run-test.ts";
import { loadInvariants } from "../workload/load-invariants.ts";
import { resolveWorkload } from "../workload/resolve-workload.ts";
import { findSmallRun } from "./shrink-for-report.ts";
import { HEARTBEAT_INTERVAL_MS, type ShrinkJob, type ShrinkMessage } from "./shrink-in-thread.ts";

function send(message: ShrinkMessage): void {
  parentPort?.postMessage(message);
}

const { workloadReference, directory, ...encoded }: ShrinkJob = workerData;
const workload = await resolveWorkload(workloadReference, directory);
const { options, seed } = decodeCase(encoded, workload);
muteNodeConsole();
// Code cannot be sent to a thread, so it is loaded again, and the seed repeats the failure.
const found = await runTrial({
  subject: await resolveSubject(options.subject, directory),
  workload,
  invariants: await loadInvariants(options.invariantsFile, directory),
  options,
  seed,
});
send({ kind: "heartbeat" });
setInterval(() => send({ kind: "heartbeat" }), HEARTBEAT_INTERVAL_MS);
const small = await findSmallRun(found, new AbortController().signal);
const result = small && encodeCase(small);
// Arguments that do not parse must fail here, where that costs only the small run.
if (result !== null) decodeCase(result, workload);
send({ kind: "result", small: result });
