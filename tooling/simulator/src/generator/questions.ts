/** Repeats an operation until its result is acceptable, like Jepsen's `until-ok`, but with a deadline. */
import type { Nanoseconds, Operation } from "@gossip-glomers/history";
import type { Random } from "../random/random.ts";
import { milliseconds } from "../vocabulary.ts";
import { createInvocation, exhausted, type Generator, nothing, type OpSpec, pending } from "./generator.ts";
import { eachThread } from "./threads.ts";

const RETRY_DELAY_NS: Nanoseconds = milliseconds(200);

export interface Attempt {
  readonly invocation: Operation;
  readonly completion: Operation;
}

export interface Question {
  /** @param attempts - the earlier attempts, which did not settle the question */
  createOp(attempts: readonly Attempt[], random: Random): OpSpec;
  isSettledBy(attempt: Attempt): boolean;
}

/** The progress of one thread through its questions. */
interface Progress {
  readonly position: number;
  readonly attempts: readonly Attempt[];
  /** The thread's most recent invocation. */
  readonly invocation: Operation | null;
}

/**
 * Each thread asks its questions one after another. If a question is still unsettled after the `patience`
 * timeout, the thread gives up and skips its remaining questions.
 *
 * @param questionsByThread - a thread without an entry asks nothing
 */
export function askQuestions(
  questionsByThread: readonly (readonly Question[])[],
  patience: Nanoseconds,
): Generator {
  function continueFrom(progress: Progress): Generator {
    const { position, attempts, invocation } = progress;
    const self: Generator = {
      op({ free: [thread], processes, time, random }) {
        const process = thread === undefined ? undefined : processes.get(thread);
        if (thread === undefined || process === undefined) return pending(self);
        const question = questionsByThread[Number(thread)]?.[position];
        if (question === undefined || measureDuration(attempts) >= patience) return exhausted;
        const last = attempts.at(-1);
        const dueAt = last === undefined ? time : Math.max(time, last.completion.time + RETRY_DELAY_NS);
        const op = createInvocation(question.createOp(attempts, random), dueAt, thread, process);
        return { kind: "invoke", op, next: self };
      },
      update(_, { thread, operation }) {
        if (operation.type === "invoke") return continueFrom({ ...progress, invocation: operation });
        const question = questionsByThread[Number(thread)]?.[position];
        if (question === undefined || invocation === null) return self;
        const attempt = { invocation, completion: operation };
        if (question.isSettledBy(attempt)) return continueFrom({ ...START, position: position + 1 });
        return continueFrom({ ...progress, attempts: [...attempts, attempt] });
      },
    };
    return self;
  }
  return eachThread(continueFrom(START));
}

const START: Progress = { position: 0, attempts: [], invocation: null };

function measureDuration(attempts: readonly Attempt[]): Nanoseconds {
  return (attempts.at(-1)?.completion.time ?? 0) - (attempts[0]?.invocation.time ?? 0);
}

/**
 * The first `threadCount` threads take turns asking one question, until an attempt settles it. Simultaneous
 * attempts could abort each other forever.
 *
 * In one round, every thread asks once. The `patience` timeout starts when the first round ends. After the
 * timeout, we start one final round.
 */
export function askInTurns(question: Question, threadCount: number, patience: Nanoseconds): Generator {
  function continueFrom(attempts: readonly Attempt[], invocation: Operation | null): Generator {
    const thread = attempts.length % threadCount;
    const self: Generator = {
      op({ processes, time, random }) {
        const process = processes.get(thread);
        if (invocation !== null || process === undefined) return pending(self);
        const last = attempts.at(-1);
        const beginsNextRound = last !== undefined && thread === 0;
        if (beginsNextRound && hasOutlastedPatience(attempts)) return exhausted;
        const dueAt = beginsNextRound ? Math.max(time, last.completion.time + RETRY_DELAY_NS) : time;
        const op = createInvocation(question.createOp(attempts, random), dueAt, thread, process);
        return { kind: "invoke", op, next: self };
      },
      update(_, { operation }) {
        if (operation.type === "invoke") return continueFrom(attempts, operation);
        if (invocation === null) return self;
        const attempt = { invocation, completion: operation };
        return question.isSettledBy(attempt) ? nothing : continueFrom([...attempts, attempt], null);
      },
    };
    return self;
  }
  function hasOutlastedPatience(attempts: readonly Attempt[]): boolean {
    const firstRoundEnd = attempts[threadCount - 1]?.completion.time ?? 0;
    const lastRoundStart = attempts.at(-threadCount)?.invocation.time ?? 0;
    return lastRoundStart >= firstRoundEnd + patience;
  }
  return continueFrom([], null);
}
