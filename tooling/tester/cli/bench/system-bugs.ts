/**
 * Well-known mistakes in three protocols, as patches of the programs in `systems/`. Without a patch, each program
 * tolerates every fault that a sweep can inject. The bugs were chosen without checking whether a sweep finds them.
 */
import { join } from "node:path";
import { type Patch, writePatchedCopy } from "./patched-copy.ts";

const SYSTEMS_FOLDER = join(import.meta.dirname, "systems");

export interface Bug {
  readonly name: string;
  /** The source text that `wrong` replaces. */
  readonly correct: string;
  readonly wrong: string;
  /** Operations and faults that fail with the bug, and pass without it. */
  readonly script: readonly string[];
}

export interface System {
  /** The program's file name, without the extension. */
  readonly name: string;
  /** The name of a built-in workload, or the absolute path of a workload file. */
  readonly workload: string;
  readonly bugs: readonly Bug[];
}

/** The options of `glomers test` that the scripts are timed for. */
export const SCRIPT_ARGS: readonly string[] = ["--node-count", "3", "--latency", "10", "--seed", "1"];

export const SYSTEMS: readonly System[] = [
  {
    name: "quorum-register",
    workload: join(SYSTEMS_FOLDER, "register-workload.ts"),
    bugs: [
      // A read returns a value that only a minority has, so a later read can miss it (new/old inversion).
      {
        name: "skips-write-back",
        correct: "await replicate(newest);",
        wrong: "",
        script: [
          "1s n0 write {:key 0, :value 1}",
          "1.015-1.1s lose n0->n1 n0->n2",
          "1.2s n0/2 read {:key 0}",
          "1.5-2s cut n0",
          "1.6s n1 read {:key 0}",
        ],
      },
      // A replica does not compare timestamps, so a late message overwrites a newer value.
      {
        name: "stores-older-version",
        correct: "=> saveIfNewer(version)",
        wrong: "=> save(version)",
        script: [
          "1s n0 write {:key 0, :value 1}",
          "1.015-1.1s delay n0->n1 500ms",
          "1.1-1.4s cut n2",
          "1.2s n0 write {:key 0, :value 2}",
          "1.8-3s cut n0",
          "2s n1 read {:key 0}",
        ],
      },
      // Nothing breaks the tie between concurrent writes, so the replicas disagree about their order.
      {
        name: "ignores-writer-id",
        correct: "if (a.counter === b.counter) return a.writer > b.writer;",
        wrong: "",
        script: [
          "1s n0 write {:key 0, :value 1}",
          "1s n1 write {:key 0, :value 2}",
          "1.5s n0 read {:key 0}",
          "2s n1 read {:key 0}",
        ],
      },
      // A writer sends a version before saving it. After a crash, it gives another value the same timestamp.
      // The patch waits for `setImmediate`, because the library buffers outgoing messages until then.
      {
        name: "reuses-timestamp",
        correct: "save(written);\n    await replicate(written);",
        wrong: `versions.set(key, written);
          const stored = replicate(written);
          await new Promise((resolve) => setImmediate(resolve));
          save(getVersion(key));
          await stored;`,
        script: [
          "0.9-1s kill n0 before write",
          "1s n0 write {:key 0, :value 1}",
          "1-1.1s cut n2",
          "1.2-1.5s cut n1",
          "1.3s n0/2 write {:key 0, :value 2}",
          "2s n1 read {:key 0}",
          "2.5s n2 read {:key 0}",
        ],
      },
    ],
  },
  {
    name: "primary-backup",
    workload: "lin-kv",
    bugs: [
      // A backup acknowledges updates from an earlier view, so two primaries serve clients (split brain).
      {
        name: "accepts-old-primary",
        correct: "if (received.view < view) return { view };",
        wrong: "",
        script: ["1.1-3s cut n1->n2 n2->n1", "2s n2 write [0 1]", "2.5s n1 read [0 nil]"],
      },
      // A new primary adopts the snapshot with the most writes, even if another is from a later view.
      {
        name: "adopts-most-writes",
        correct: "isNewer(reply.snapshot, newest)",
        wrong: "reply.snapshot.writeCount > newest.writeCount",
        script: [
          "1.1-2.5s cut n1",
          "1.2s n1 write [0 1]",
          "1.3s n1/2 write [0 2]",
          "2s n2 write [1 3]",
          "2.3-4s cut n2",
          "3.5s n0 read [1 nil]",
        ],
      },
      // A node recovers its view from its snapshot, and so forgets a view change that it has agreed to.
      {
        name: "forgets-view-change",
        correct: "function observeView(",
        wrong: "view = snapshot.view;\n\n  function observeView(",
        script: [
          "1.1-3s cut n1->n2 n2->n1",
          "1.615-1.9s cut n2->n0",
          "1.63-1.65s kill n0",
          "1.7s n1 write [0 1]",
          "2.5s n2 read [0 nil]",
        ],
      },
      // The primary does not detect duplicate requests, so a write can take effect twice.
      {
        name: "executes-duplicates",
        correct: "results.get(request.id) ?? ",
        wrong: "",
        script: [
          "1-1.2s repeat n0->n1 500ms",
          "1.1s n0 write [0 1]",
          "1.3s n0 write [0 2]",
          "2s n0 read [0 nil]",
        ],
      },
    ],
  },
  {
    name: "two-phase-commit",
    workload: "txn-list-append",
    bugs: [
      // The coordinator announces a commit before logging it. After a crash, it presumes an abort.
      // The patch waits for `setImmediate`, because the library buffers outgoing messages until then.
      {
        name: "announces-before-logging",
        correct: 'saveCommit(id);\n      announce(id, "commit", participants);',
        wrong: `announce(id, "commit", participants);
            await new Promise((resolve) => setImmediate(resolve));
            saveCommit(id);`,
        script: [
          "0.9-1s kill n0 after send decide",
          "1s n0 txn [[:append 1 1] [:append 2 1]]",
          "3s n1 txn [[:r 1 nil] [:r 2 nil]]",
        ],
      },
      // The coordinator answers an inquiry with an abort while it is still collecting votes, and then commits.
      {
        name: "presumes-abort-early",
        correct: "if (voting.has(id)) return;",
        wrong: "",
        script: [
          "0.9-1.1s delay n0->n2 700ms",
          "1s n0 txn [[:append 1 1] [:append 2 1]]",
          "3s n1 txn [[:r 1 nil] [:r 2 nil]]",
        ],
      },
      // A restarted participant recovers its prepared transactions, but not their locks.
      {
        name: "recovers-without-locks",
        correct: "function isLocked(",
        wrong: "locks.clear();\n\n  function isLocked(",
        script: [
          "1s n0 txn [[:append 1 1] [:append 2 1]]",
          "1.015-1.1s kill n1",
          "1.2s n2 txn [[:r 1 nil] [:r 2 nil]]",
        ],
      },
      // A participant releases its read locks when it votes, before the others have taken their locks.
      {
        name: "releases-read-locks",
        correct: "locks.set(branch.id, branch.steps);",
        wrong: 'locks.set(branch.id, branch.steps.filter(([kind]) => kind === "append"));',
        script: [
          "0.9-1.1s delay n0->n2 300ms",
          "1s n0 txn [[:r 1 nil] [:r 2 nil]]",
          "1.1s n1 txn [[:append 1 1] [:append 2 1]]",
        ],
      },
    ],
  },
];

/** Copies a system into a new folder, plants the bug if one is given, and returns the path of the program. */
export function writeSystem(system: System, folder: string, bug?: Bug): string {
  const file = `${system.name}.ts`;
  const patches: Patch[] = bug === undefined ? [] : [[file, bug.correct, bug.wrong]];
  writePatchedCopy(SYSTEMS_FOLDER, patches, folder);
  return join(folder, file);
}
