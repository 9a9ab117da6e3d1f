/**
 * Checks Raft's safety properties (Figure 3 of the paper) against what the nodes save and send.
 *
 * The model derives the committed log from the disks alone. An entry and its predecessors are committed once
 * a majority has saved the entry in the term that created it. A premature commit therefore fails the test
 * immediately, even if no fault goes on to lose the entry.
 */
import assert from "node:assert/strict";
import type { SentMessage } from "@gossip-glomers/protocol/testing";
import type { Command, Entry } from "../../examples/raft/messages.ts";
import type { Change } from "../../examples/raft/state.ts";

interface SavedState {
  term: number;
  votedFor: string | null;
  readonly log: Entry[];
  readonly changes: Change[];
}

export class ConsensusModel {
  /** The leader of the highest term so far. */
  latestLeader = { id: "n0", term: 0 };
  readonly #nodeCount: number;
  readonly #onCommit: (command: Command) => void;
  readonly #states = new Map<string, SavedState>();
  /** Maps each candidacy to its voters, and each entry to the nodes that saved it during the entry's term. */
  readonly #supporters = new Map<string, Set<string>>();
  /** For each request, the log prefix that its sender claims to have. */
  readonly #logsByRequest = new Map<string, readonly Entry[]>();
  readonly #committed: Entry[] = [];

  constructor(nodeCount: number, onCommit: (command: Command) => void) {
    this.#nodeCount = nodeCount;
    this.#onCommit = onCommit;
  }

  observeRecovery(id: string, recovered: readonly Change[]): void {
    const { changes } = this.#getState(id);
    assert.deepEqual(recovered.slice(0, changes.length), changes, `${id} lost a saved change`);
    // A save that a crash interrupted may have reached the disk.
    for (const change of recovered.slice(changes.length)) this.observeSave(id, change);
  }

  observeSave(id: string, change: Change): void {
    const state = this.#getState(id);
    state.changes.push(change);
    if (change.kind === "entries") {
      this.#saveEntries(id, change.index, change.entries);
      return;
    }
    assert(change.term >= state.term, `${id} lowered its term`);
    if (change.term === state.term && state.votedFor !== null) {
      assert.equal(change.votedFor, state.votedFor, `${id} changed its vote`);
    }
    state.term = change.term;
    state.votedFor = change.votedFor;
    this.#getSupporters(`vote ${change.term} ${change.votedFor}`).add(id);
  }

  observeSend(message: SentMessage): void {
    const { src, dest, body } = message;
    if (body.type === "forward") return;
    const { term, votedFor, log } = this.#getState(src);
    assert.equal(body.term, term, `${src} sent ${JSON.stringify(body)} in term ${term}`);
    const requestLog = this.#logsByRequest.get(`${dest} ${body.in_reply_to}`) ?? [];

    if (body.type === "request_vote") {
      assert.equal(votedFor, src, `${src} campaigned without saving its own vote`);
      assert.equal(body.lastLogIndex, log.length, `${src} misstated its last index`);
      assert.equal(body.lastLogTerm, getLastTerm(log), `${src} misstated its last term`);
      this.#logsByRequest.set(`${src} ${body.msg_id}`, [...log]);
    } else if (body.type === "append_entries") {
      this.#checkLeader(message);
    } else if (body.voteGranted) {
      assert.equal(votedFor, dest, `${src} granted a vote without saving it`);
      const lead = getLastTerm(requestLog) - getLastTerm(log) || requestLog.length - log.length;
      assert(lead >= 0, `${src} voted for a log that is behind its own`);
    } else if (body.success) {
      assert(startsWith(log, requestLog), `Log Matching: ${src} confirmed a log that it has not saved`);
    }
  }

  #checkLeader({ src, body }: SentMessage): void {
    const { term, log } = this.#getState(src);
    assert(this.#hasMajority(`vote ${term} ${src}`), `Election Safety: ${src} leads without a majority`);
    if (term > this.latestLeader.term) {
      this.latestLeader = { id: src, term };
      assert(startsWith(log, this.#committed), `Leader Completeness: ${src} lacks a committed entry`);
    }
    assert(Number(body.leaderCommit) <= this.#committed.length, `${src} committed too early`);
    assert(Array.isArray(body.entries));
    const previous = log.slice(0, Number(body.prevLogIndex));
    assert.equal(body.prevLogTerm, getLastTerm(previous), `${src} misstated the previous term`);
    const offered = [...previous, ...body.entries];
    assert(startsWith(log, offered), `${src} sent entries that it has not saved`);
    this.#logsByRequest.set(`${src} ${body.msg_id}`, offered);
  }

  #saveEntries(id: string, index: number, entries: readonly Entry[]): void {
    const { term, log } = this.#getState(id);
    assert(index <= log.length + 1, `${id} left a gap in its log`);
    const removed = log.splice(index - 1);
    assert(!removed.some((entry) => entry.term === term), `${id} removed an entry of the current leader`);
    for (const entry of entries) {
      log.push(entry);
      if (entry.term !== term) continue;
      const subject = `entry ${term} ${log.length}`;
      this.#getSupporters(subject).add(id);
      if (this.#hasMajority(subject)) this.#commit(log);
    }
  }

  #commit(log: readonly Entry[]): void {
    for (const entry of log.slice(this.#committed.length)) {
      this.#committed.push(entry);
      this.#onCommit(entry.command);
    }
    assert(startsWith(this.#committed, log), "State Machine Safety: two different logs were committed");
  }

  #hasMajority(subject: string): boolean {
    return this.#getSupporters(subject).size > this.#nodeCount / 2;
  }

  #getSupporters(subject: string): Set<string> {
    const supporters = this.#supporters.get(subject) ?? new Set();
    this.#supporters.set(subject, supporters);
    return supporters;
  }

  #getState(id: string): SavedState {
    const state = this.#states.get(id) ?? { term: 0, votedFor: null, log: [], changes: [] };
    this.#states.set(id, state);
    return state;
  }
}

function getLastTerm(log: readonly Entry[]): number {
  return log.at(-1)?.term ?? 0;
}

function startsWith(log: readonly Entry[], prefix: readonly Entry[]): boolean {
  return prefix.every(
    ({ term, command }, index) => log[index]?.term === term && log[index].command === command,
  );
}
