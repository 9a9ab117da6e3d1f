/** Collects the operations in Jepsen's log, for a test that ended before it stored its history. */
import type { OperationException, OperationType } from "@gossip-glomers/trace";
import type { LogEntry } from "./log-entries.ts";

export interface LoggedOperation {
  /** The operation as a line of history.txt. */
  readonly line: string;
  /** As in `LogEntry`. */
  readonly at: number | null;
  /** The number of the client's thread, which decides its node. Null for the nemesis. */
  readonly worker: number | null;
  readonly exception?: OperationException;
}

/** Limits the kept operations to about 50,000. */
const MAX_KEPT_CHARS = 2 ** 22;

const OPERATION = /^(\d+|:nemesis)\t:(invoke|ok|fail|info)\t(:[^\t]*\t[^\t\n]*).*/;
/** When a client throws, Jepsen logs this warning instead of the operation's completion. */
const CRASHED_PROCESS = /^Process (\d+) crashed\n([\w.$]+)(?:: )?([\s\S]*)/;
const WORKER = /^jepsen worker (\d+)$/;

export function isOperation({ message }: LogEntry): boolean {
  return OPERATION.test(message);
}

export class OperationLog {
  /** Only the earliest operations are kept, because a long run would not fit in memory. */
  readonly kept: LoggedOperation[] = [];
  /** Counts all client operations, including those not kept. */
  readonly counts: Record<OperationType, number> = { invoke: 0, ok: 0, fail: 0, info: 0 };
  /** Maps each process to the `f` and `value` of its pending operation. */
  readonly #openCalls = new Map<string, string>();
  #keptChars = 0;

  add(entry: LogEntry): void {
    const [line, process = "", type, call = ""] = OPERATION.exec(entry.message) ?? [];
    if (line === undefined) {
      this.#addCrash(entry);
      return;
    }
    // Do not count the Kafka workload's deliberate client crashes, which never reach a node.
    if (process !== ":nemesis" && !call.startsWith(":crash\t") && isOperationType(type)) this.counts[type]++;
    if (this.#keptChars >= MAX_KEPT_CHARS) return;
    if (type === "invoke") this.#openCalls.set(process, call);
    else this.#openCalls.delete(process);
    this.#keep(entry, { line });
  }

  #addCrash(entry: LogEntry): void {
    const [, process, name = "", message = ""] = CRASHED_PROCESS.exec(entry.message) ?? [];
    if (process === undefined) return;
    this.counts.info++;
    const call = this.#openCalls.get(process);
    this.#openCalls.delete(process);
    if (call === undefined || this.#keptChars >= MAX_KEPT_CHARS) return;
    this.#keep(entry, { line: `${process}\t:info\t${call}`, exception: { class: name, message } });
  }

  #keep({ at, thread }: LogEntry, content: Pick<LoggedOperation, "line" | "exception">): void {
    this.#keptChars += content.line.length + (content.exception?.message.length ?? 0);
    const worker = WORKER.exec(thread)?.[1];
    // Copy the strings, because a slice would keep its whole file chunk in memory.
    this.kept.push({ ...structuredClone(content), at, worker: worker === undefined ? null : Number(worker) });
  }
}

function isOperationType(type: string | undefined): type is OperationType {
  return type === "invoke" || type === "ok" || type === "fail" || type === "info";
}
