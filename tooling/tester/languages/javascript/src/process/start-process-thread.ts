/** The entry point of the thread of one JavaScript node that blocks on stdin. A simulation worker starts it. */
import { workerData } from "node:worker_threads";
import { runProcessThread } from "../run/process-thread.ts";

await runProcessThread(workerData);
