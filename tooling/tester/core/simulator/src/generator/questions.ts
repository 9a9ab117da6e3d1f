/**
 * Repeats an operation until its result is acceptable, like Jepsen's `until-ok`, but with a deadline. Such an
 * operation is a *question*, and an acceptable result *settles* it. For example, a final read is retried
 * until it succeeds.
 */
import type { Nanoseconds, Operation } from "@gossip-glomers/trace";
import type { Random } from "../random/random.ts";
import { milliseconds } from "../vocabulary.ts";
import { createInvocation, exhausted, type Generator, nothing, type OpSpec, pending } from "./generator.ts";
import { eachThread } from "./threads.ts";

const RETRY_DELAY_NS: Nanoseconds = milliseconds(200);

export interface CompletedOperation {
  readonly invocation: Operation;
  readonly completion: Operation;
}

export interface Question {
  /** @param attempts - the earlier attempts, which did not settle the question */
  createOp(attempts: readonly CompletedOperation[], random: Random): OpSpec;
  isSettledBy(attempt: CompletedOperation): boolean;
}

/** The progress of one thread through its questions. */
interface Progress {
  readonly position: number;
  readonly attempts: readonly CompletedOperation[];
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

function measureDuration(attempts: readonly CompletedOperation[]): Nanoseconds {
  return (attempts.at(-1)?.completion.time ?? 0) - (attempts[0]?.invocation.time ?? 0);
}

/** A question, and the thread that asks it. */
export interface AssignedQuestion extends Question {
  readonly thread: number;
}

/** The progress of `askInTurns`. */
interface Round {
  /** The turns that are left in this round. */
  readonly waiting: readonly AssignedQuestion[];
  /** The turns that this round has not settled. */
  readonly unsettled: readonly AssignedQuestion[];
  readonly startsAt: Nanoseconds;
  /** Null during the first round. */
  readonly deadline: Nanoseconds | null;
}

/**
 * Threads ask one at a time, because simultaneous attempts could abort each other forever. Each question
 * receives the earlier attempts of all threads.
 *
 * In one round, every unsettled question is asked once. The `patience` timeout starts when the first round
 * ends. After the timeout, we start one final round.
 *
 * @param needed - whether to stop once any question is settled, or only once all are
 */
export function askInTurns(
  turns: readonly AssignedQuestion[],
  needed: "any" | "all",
  patience: Nanoseconds,
): Generator {
  function continueFrom(
    round: Round,
    attempts: readonly CompletedOperation[],
    invocation: Operation | null,
  ): Generator {
    const [turn, ...waiting] = round.waiting;
    if (turn === undefined) return startNextRound(round, attempts);
    const self: Generator = {
      op({ processes, time, random }) {
        const process = processes.get(turn.thread);
        if (invocation !== null || process === undefined) return pending(self);
        const dueAt = Math.max(time, round.startsAt);
        const op = createInvocation(turn.createOp(attempts, random), dueAt, turn.thread, process);
        return { kind: "invoke", op, next: self };
      },
      update(_, { operation }) {
        if (operation.type === "invoke") return continueFrom(round, attempts, operation);
        if (invocation === null) return self;
        const attempt = { invocation, completion: operation };
        const isSettled = turn.isSettledBy(attempt);
        if (isSettled && needed === "any") return nothing;
        const unsettled = isSettled ? round.unsettled : [...round.unsettled, turn];
        return continueFrom({ ...round, waiting, unsettled }, [...attempts, attempt], null);
      },
    };
    return self;
  }
  function startNextRound(
    { unsettled, startsAt, deadline }: Round,
    attempts: readonly CompletedOperation[],
  ): Generator {
    if (unsettled.length === 0 || (deadline !== null && startsAt >= deadline)) return nothing;
    const now = attempts.at(-1)?.completion.time ?? 0;
    const next = { waiting: unsettled, unsettled: [], startsAt: now + RETRY_DELAY_NS };
    return continueFrom({ ...next, deadline: deadline ?? now + patience }, attempts, null);
  }
  return continueFrom({ waiting: turns, unsettled: [], startsAt: 0, deadline: null }, [], null);
}
