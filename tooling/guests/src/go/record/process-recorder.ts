/**
 * Sorts the records of one process into executions. hooks/recording.go writes them.
 *
 * A program runs until it is idle after each message or timer. So whatever runs in such a *turn* is due to its
 * cause, with two exceptions. A goroutine stays with the execution that started it, whatever wakes it. And the
 * turn of a reply continues the execution that sent the request, so that a callback follows its call.
 */
import {
  isExactRecord,
  LINE_ROLES,
  type LineRole,
  type SendEvent,
  type SourceLocation,
} from "@gossip-glomers/history";
import type { GoProcess } from "../run/go-guest.ts";
import {
  covers,
  type Draft,
  type DraftLine,
  MAIN_GOROUTINE,
  type RunKnowledge,
  toLineKey,
} from "./drafts.ts";

/** An execution lists no more visits of one line than this, except the last and those that send a message. */
const MAX_VISITS_PER_LINE = 30;

/** The goroutines that these messages start usually live as long as the node. */
const SETUP_TYPES: readonly unknown[] = ["init", "topology"];

/** The name under which a line shows an error that it does not assign. */
const DROPPED_ERROR = "ignored error";

interface Goroutine {
  /** Null for one that serves the whole node. */
  readonly owner: Draft | null;
  /** The execution for which it ran last. */
  draft: Draft;
}

/** The state that the processes of a run share. */
export interface RunRecords extends RunKnowledge {
  readonly drafts: Draft[];
  readonly messages: Map<number, SendEvent>;
}

export class ProcessRecorder {
  readonly #process: GoProcess;
  readonly #run: RunRecords;
  readonly #goroutines = new Map<number, Goroutine>();
  /** The execution and the line that sent each request, by its `msg_id`. */
  readonly #requests = new Map<unknown, { readonly draft: Draft; readonly line: DraftLine }>();
  /** The ids of the messages on stdin. */
  #unread: number[] = [];
  /** The execution of the current turn. A timer's turn gets one when it needs it. */
  #turn: Draft | null = null;
  #preemptedTurn: Draft | null = null;
  #hasRead = false;
  /** The goroutine of the latest record. */
  #current = MAIN_GOROUTINE;

  constructor(process: GoProcess, run: RunRecords) {
    this.#process = process;
    this.#run = run;
  }

  /** The execution that ran last, which is the one that has crashed if the process has. */
  get latestDraft(): Draft | undefined {
    return this.#goroutines.get(this.#current)?.draft;
  }

  beginTurn(): void {
    this.#turn = null;
  }

  noteInput(message: number): void {
    this.#unread.push(message);
  }

  /** Called whenever the program reads stdin, even if that is empty. */
  noteRead(): void {
    this.#goroutines.get(MAIN_GOROUTINE)?.draft.running.delete(MAIN_GOROUTINE);
    const [id, ...others] = this.#unread;
    if (id === undefined) return;
    this.#unread = [];
    this.#hasRead = true;
    // If a preempted reader gets several messages at once, nobody knows which line runs for which.
    const message = others.length === 0 ? this.#run.messages.get(id) : undefined;
    const request = this.#requests.get(readField(message, "in_reply_to"));
    request?.line.messages.push(id);
    this.#turn = request?.draft ?? this.#createDraft(message);
  }

  notePreemption(): void {
    this.#preemptedTurn = this.#turn;
  }

  noteResumption(): void {
    this.#turn = this.#preemptedTurn;
  }

  /** Called within the write that completes the message, so its sender is on the stack. */
  noteSend(message: SendEvent): void {
    const { source } = message;
    for (const frame of this.#process.listOwnFrames()) {
      if (frame.location.file === source?.file && frame.location.line === source.line) break;
      this.#run.helpers.add(frame);
    }
    const draft = this.latestDraft;
    if (draft === undefined) return;
    // A library that replies for a handler's error has no source, and does so after the handler's last line.
    let line = this.#findLine(source);
    if (line === undefined && source !== undefined)
      line = this.#appendLine(draft, source, source.line, "normal");
    if (line === undefined) return;
    line.messages.push(message.id);
    const id = readField(message, "msg_id");
    const isRequest = id !== undefined && readField(message, "in_reply_to") === undefined;
    if (isRequest) this.#requests.set(id, { draft, line });
  }

  addRecord(record: string): void {
    const [kind, goroutine, ...fields] = record.split("\t");
    this.#current = Number(goroutine);
    if (kind === "write") return;
    if (kind === "exit") {
      this.latestDraft?.running.delete(this.#current);
      this.#goroutines.delete(this.#current);
    } else if (kind === "unexported") {
      const facts = this.#findLine()?.facts;
      const [name = ""] = fields;
      const isKnown = facts?.some((fact) => fact.kind === "not-encoded" && fact.name === name);
      if (!isKnown) facts?.push({ kind: "not-encoded", name });
    } else {
      const [file = "", line, ...details] = fields;
      const location = { file: this.#process.toUserPath(file), line: Number(line) };
      if (kind === "line") this.#addLine(location, details);
      else this.#addDetail(kind, location, details);
    }
  }

  #addLine(location: SourceLocation, [lastLine, roleName]: readonly string[]): void {
    const draft = this.#enterDraft();
    const key = toLineKey(location);
    const count = (draft.counts.get(key) ?? 0) + 1;
    draft.counts.set(key, count);
    const role = LINE_ROLES.find((name) => name === roleName) ?? "normal";
    const line = this.#appendLine(draft, location, Number(lastLine), role);
    if (count > MAX_VISITS_PER_LINE) replaceSurplusVisit(draft, line);
  }

  #appendLine(draft: Draft, { file, line }: SourceLocation, lastLine: number, role: LineRole): DraftLine {
    const goroutine = this.#current;
    const at = this.#process.system.now();
    const appended = {
      file,
      line,
      lastLine,
      goroutine,
      at,
      role,
      values: [],
      messages: [],
      facts: [],
      visits: [],
    };
    draft.lines.push(appended);
    return appended;
  }

  #addDetail(kind: string | undefined, location: SourceLocation, details: readonly string[]): void {
    const [name = "", text, actual] = details;
    const line = this.#findLine(location);
    switch (kind) {
      case "value":
        line?.values.push({ name, text: text ?? "" });
        break;
      case "outcome":
        this.#run.calls.add(location, text !== undefined);
        if (line === undefined || text === undefined) break;
        line.values.unshift({ name: name === "" ? DROPPED_ERROR : name, text });
        line.hasFailedCall = true;
        break;
      case "assertion":
        this.#run.assertions.add(location, actual !== undefined);
        if (actual !== undefined)
          line?.facts.push({ kind: "assertion-fails", name, actual, expected: text ?? "" });
        break;
      case "decoding":
        if (line !== undefined) line.decoding = { shape: name, input: text ?? "" };
        break;
    }
  }

  /** Returns the execution for which the current goroutine is running. */
  #enterDraft(): Draft {
    const known = this.#goroutines.get(this.#current);
    const draft = known?.owner ?? this.#getTurn();
    const servesNode = draft.isSetup || this.#current === MAIN_GOROUTINE;
    const goroutine = known ?? { owner: servesNode ? null : draft, draft };
    goroutine.draft = draft;
    this.#goroutines.set(this.#current, goroutine);
    draft.running.add(this.#current);
    return draft;
  }

  #getTurn(): Draft {
    this.#turn ??= this.#createDraft(undefined);
    return this.#turn;
  }

  #createDraft(message: SendEvent | undefined): Draft {
    const { system } = this.#process;
    const draft: Draft = {
      node: system.node,
      at: system.now(),
      message: message?.id ?? null,
      isSetup: !this.#hasRead || SETUP_TYPES.includes(readField(message, "type")),
      lines: [],
      counts: new Map(),
      latestSurplus: new Map(),
      omittedLineCount: 0,
      crashedAt: null,
      running: new Set(),
    };
    this.#run.drafts.push(draft);
    return draft;
  }

  /** Returns the current goroutine's latest statement, or its latest one at a location. */
  #findLine(location?: SourceLocation): DraftLine | undefined {
    return this.latestDraft?.lines.findLast(
      (line) => line.goroutine === this.#current && (location === undefined || covers(line, location)),
    );
  }
}

/** A long loop keeps its latest pass, because that is the one in which it panics, blocks or returns. */
function replaceSurplusVisit(draft: Draft, line: DraftLine): void {
  const key = `${line.goroutine} ${toLineKey(line)}`;
  const previous = draft.latestSurplus.get(key);
  draft.latestSurplus.set(key, line);
  if (previous === undefined || previous.messages.length > 0) return;
  draft.lines.splice(draft.lines.lastIndexOf(previous), 1);
  draft.omittedLineCount += 1;
}

function readField(message: SendEvent | undefined, name: string): unknown {
  return isExactRecord(message?.body) ? message.body[name] : undefined;
}
