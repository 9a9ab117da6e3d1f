/**
 * Runs a user's model for the search. Interns states, so that the search can compare them by reference. Turns
 * bugs in the model into `ModelError`s, so that they are not mistaken for anomalies.
 */
import type { Operation } from "@gossip-glomers/trace";
import type { Transition } from "./model.ts";
import { guard, ModelError, thrownBy } from "./model-error.ts";
import type { AnyModel, ModelEntry } from "./partitions.ts";
import {
  freezeDeeply,
  isPlainObject,
  isSameJson,
  OpaqueValueError,
  printCanonically,
  printValue,
} from "./values.ts";

export interface InternedState {
  readonly id: number;
  readonly value: unknown;
}

type AnyTransition = Transition<unknown, unknown>;

/**
 * Charge one step per this many characters of a state's fingerprint, so that the step budget bounds time and
 * memory.
 */
const CHARS_PER_STEP = 32;
/**
 * Like `CHARS_PER_STEP`, for string states. A string uses much less memory than an object of the same printed
 * length.
 */
const STRING_CHARS_PER_STEP = 128;

const NO_STATES: readonly InternedState[] = [];

export class StateMachine {
  /** The work done so far, measured in search steps. */
  steps = 0;
  readonly initial: InternedState;
  /** Whether the search should use the model's `leadsTo`. */
  readonly hasLookahead: boolean;
  readonly #model: AnyModel;
  /**
   * Primitive states are their own fingerprints. They get a separate map, so that "[]" does not collide with
   * [].
   */
  readonly #primitiveStates = new Map<unknown, InternedState>();
  readonly #fingerprintedStates = new Map<unknown, InternedState>();
  #stateCount = 0;

  constructor(model: AnyModel, options?: { readonly hasLookahead: boolean }) {
    this.#model = model;
    this.hasLookahead = options?.hasLookahead ?? model.leadsTo !== undefined;
    this.initial = this.#intern(model.initial, null);
  }

  /** Returns the states after the transitions that agree with the operation's recorded outcome. */
  successors(state: InternedState, entry: ModelEntry): readonly InternedState[] {
    const returned = this.#step(state.value, entry);
    if (!Array.isArray(returned)) {
      const next = this.#follow(state, entry, returned);
      return next === null ? NO_STATES : [next];
    }
    const states: InternedState[] = [];
    for (const transition of returned) {
      const next = this.#follow(state, entry, transition);
      if (next !== null && !states.includes(next)) states.push(next);
    }
    return states;
  }

  /** Returns every transition that the model allows, regardless of the recorded outcome. */
  transitions(state: Pick<InternedState, "value">, entry: ModelEntry): readonly AnyTransition[] {
    const returned = this.#step(state.value, entry);
    const transitions: readonly unknown[] = Array.isArray(returned) ? returned : [returned];
    return transitions.map((transition) => this.#validate(transition, entry));
  }

  /**
   * Returns the next state without interning it. Returns null unless exactly one transition agrees with the
   * recorded outcome.
   */
  findOnlySuccessor(value: unknown, entry: ModelEntry): { readonly value: unknown } | null {
    const [only, other] = this.transitions({ value }, entry).filter((each) => agreesWith(each, entry));
    if (only === undefined || other !== undefined) return null;
    if (!("state" in only) || only.state === value) return { value };
    // Only `successors` can tell whether a read has returned an equal state, or has changed it.
    return entry.isReadOnly ? null : { value: only.state };
  }

  /** Calls the model's `leadsTo`, or returns true if the model has none. */
  leadsTo(state: InternedState, read: ModelEntry): boolean {
    try {
      return this.#model.leadsTo?.(state.value, read.op) ?? true;
    } catch (error) {
      throw thrownBy("leadsTo", error, read.call.invocation);
    }
  }

  /** Returns this machine's copy of another machine's state. */
  adopt({ value }: InternedState): InternedState {
    return this.#intern(value, null);
  }

  describe({ value }: InternedState): string {
    const model = this.#model;
    if (model.describeState) return guard("describeState", null, () => String(model.describeState?.(value)));
    try {
      return printValue(value);
    } catch {
      // The state cannot be printed, so show its fingerprint. A model with such states must define
      // `fingerprint`.
      return String(this.#fingerprint(value, null));
    }
  }

  #step(state: unknown, entry: ModelEntry): unknown {
    try {
      return this.#model.step(state, entry.op);
    } catch (error) {
      throw thrownBy("step", error, entry.call.invocation);
    }
  }

  /** Returns the state after a transition, or null if the transition contradicts the recorded outcome. */
  #follow(state: InternedState, entry: ModelEntry, returned: unknown): InternedState | null {
    const transition = this.#validate(returned, entry);
    if (!agreesWith(transition, entry)) return null;
    const keepsState = !("state" in transition) || transition.state === state.value;
    if (keepsState) return state;
    const { invocation } = entry.call;
    const next = this.#intern(transition.state, invocation);
    if (entry.isReadOnly && next !== state) {
      throw new ModelError("step", "changed the state, although `isReadOnly` is true", invocation);
    }
    return next;
  }

  #validate(returned: unknown, { call }: ModelEntry): AnyTransition {
    if (!isTransition(returned)) {
      const problem = `returned ${describeValue(returned)} instead of { state, output }, { error } or a list of those`;
      throw new ModelError("step", problem, call.invocation);
    }
    if (returned.error !== undefined && !this.#model.errors?.includes(returned.error)) {
      const problem = `returned the error ${JSON.stringify(returned.error)}, which \`errors\` does not list`;
      throw new ModelError("step", problem, call.invocation);
    }
    return returned;
  }

  /**
   * Returns the canonical object for `value`, so that equal states share one object. Larger states add more
   * to `steps`.
   *
   * @param invocation the operation that gave the state, or null for the initial one
   */
  #intern(value: unknown, invocation: Operation | null): InternedState {
    const isPrimitive = typeof value !== "object" && typeof value !== "function";
    if (isPrimitive && this.#model.fingerprint === undefined) {
      if (typeof value === "string") this.steps += Math.floor(value.length / STRING_CHARS_PER_STEP);
      return this.#findOrAdd(this.#primitiveStates, value, value);
    }
    const fingerprint = this.#fingerprint(value, invocation);
    if (typeof fingerprint === "string") this.steps += Math.ceil(fingerprint.length / CHARS_PER_STEP);
    return this.#findOrAdd(this.#fingerprintedStates, fingerprint, value);
  }

  #findOrAdd(states: Map<unknown, InternedState>, fingerprint: unknown, value: unknown): InternedState {
    let state = states.get(fingerprint);
    if (state === undefined) {
      state = { id: this.#stateCount++, value: freezeDeeply(value) };
      states.set(fingerprint, state);
    }
    return state;
  }

  #fingerprint(value: unknown, invocation: Operation | null): string | number {
    const model = this.#model;
    if (model.fingerprint) {
      const fingerprint = guard("fingerprint", invocation, () => model.fingerprint?.(value));
      if (typeof fingerprint === "string" || typeof fingerprint === "number") return fingerprint;
      const problem = `returned ${describeValue(fingerprint)} instead of a string or a number`;
      throw new ModelError("fingerprint", problem, invocation);
    }
    try {
      return printCanonically(value);
    } catch (error) {
      // Any other error is a stack overflow, caused by a cyclic state.
      const content = error instanceof OpaqueValueError ? error.message : "a cycle";
      const problem = `gave a state with ${content}, which cannot be compared without a \`fingerprint\``;
      throw new ModelError(invocation === null ? "initial" : "step", problem, invocation);
    }
  }
}

/** A transition has only `error`, or else only `state` and `output`. */
function isTransition(value: unknown): value is AnyTransition {
  if (!isPlainObject(value)) return false;
  const isError = typeof value.error === "string";
  for (const name in value) {
    const isAllowed = isError ? name === "error" : name === "state" || name === "output";
    if (!isAllowed) return false;
  }
  return true;
}

/** Whether a transition has the operation's recorded outcome. */
function agreesWith(transition: AnyTransition, entry: ModelEntry): boolean {
  if (transition.error !== entry.error) return false;
  const mustMatchOutput = entry.op.output !== undefined && "output" in transition;
  return !mustMatchOutput || isSameOutput(transition.output, entry);
}

/**
 * Compares the model's output with the recorded one. Undefined, such as the head of an empty list, counts as
 * null rather than as "any output".
 */
function isSameOutput(allowed: unknown, { op, call }: ModelEntry): boolean {
  try {
    return isSameJson(allowed, op.output);
  } catch {
    throw new ModelError("step", "returned an output that is not JSON", call.invocation);
  }
}

const MAX_DESCRIPTION_CHARS = 80;

export function describeValue(value: unknown): string {
  try {
    const text = printValue(value);
    return text.length <= MAX_DESCRIPTION_CHARS ? text : `${text.slice(0, MAX_DESCRIPTION_CHARS)}…`;
  } catch (error) {
    return error instanceof OpaqueValueError ? error.message : "a cyclic value";
  }
}
