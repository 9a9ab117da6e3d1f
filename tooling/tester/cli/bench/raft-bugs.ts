/**
 * Ten classic mistakes in Raft, as patches of the example in `protocol`. § and figures are those of the Raft
 * paper, and the "Students' Guide to Raft" is at https://thesquareplanet.com/blog/students-guide-to-raft/.
 */
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { type Patch, writePatchedCopy } from "./patched-copy.ts";

export const RAFT_FOLDER = dirname(
  createRequire(import.meta.url).resolve("@gossip-glomers/protocol/examples/raft/main"),
);

/** The library's journal always syncs, so the bug needs a journal of its own. */
const UNSYNCED_JOURNAL = `{
    path: process.env.GLOMERS_DATA_DIR + "/unsynced.jsonl",
    recover(): Change[] {
      appendFileSync(this.path, "");
      const content = readFileSync(this.path);
      truncateSync(this.path, content.lastIndexOf("\\n") + 1);
      return content.toString().split("\\n").slice(0, -1).map((line) => JSON.parse(line));
    },
    append(change: Change) {
      appendFileSync(this.path, JSON.stringify(change) + "\\n");
    },
  };`;

export const RAFT_BUGS = {
  // §5.2. For other bugs that let a node vote twice, see https://github.com/camunda/camunda/issues/5356
  "votes-twice": [["election.ts", " && canVote", ""]],
  // https://github.com/andreev-io/little-raft/issues/44
  "counts-old-votes": [["election.ts", "state.role === candidacy", 'state.role.name === "candidate"']],
  // §5.4.1
  "longest-log-wins": [
    ["election.ts", "if (lastLogTerm !== ownLastTerm) return lastLogTerm > ownLastTerm;", ""],
  ],
  // §5.3
  "ignores-previous-term": [
    ["follower.ts", "state.getTerm(prevLogIndex) !== prevLogTerm", "prevLogIndex > state.lastIndex"],
  ],
  // Students' Guide
  "always-truncates": [
    [
      "follower.ts",
      "if (firstNew !== -1) state.writeEntries(firstIndex + firstNew, entries.slice(firstNew));",
      "state.writeEntries(firstIndex, entries);",
    ],
  ],
  // Figure 8
  "commits-old-terms": [["leader.ts", "if (state.getTerm(majorityIndex) === state.currentTerm) ", ""]],
  // Students' Guide
  "confirms-unsent-entries": [
    ["leader.ts", "request.prevLogIndex + request.entries.length", "state.lastIndex"],
  ],
  // §8
  "leader-reads-locally": [
    ["raft.ts", "return { propose,", 'return { isLeader: () => state.role.name === "leader", propose,'],
    ["replica.ts", "this.#raft.hasCommittedInTerm()", "this.#raft.isLeader()"],
    ["lin-kv.ts", 'replica.replicate("read"', 'replica.readLocally("read"'],
  ],
  // Figure 2, "Persistent state"
  "forgets-vote": [
    ["state.ts", "this.#storage.save(change);", "this.#storage.save({ ...change, votedFor: null });"],
  ],
  // Figure 2, "Persistent state"
  "never-syncs": [
    ["storage.ts", "import { existsSync,", "import { appendFileSync, truncateSync, existsSync,"],
    ["storage.ts", 'node.openJournal<Change>("raft");', UNSYNCED_JOURNAL],
  ],
} satisfies Record<string, readonly Patch[]>;

/**
 * Writes a patched copy of the Raft into a new folder, and returns the path of its program.
 * @throws {Error} unless each patch fits in exactly one place
 */
export function plantBug(patches: readonly Patch[], folder: string): string {
  writePatchedCopy(RAFT_FOLDER, patches, folder);
  return join(folder, "main.ts");
}
