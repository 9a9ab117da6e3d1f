/**
 * A `Test` holds all the inputs that determine a run and its verdict. A command loads it once. Experiments,
 * sweeps and shrinking derive copies with `vary`, so they inherit every setting that they do not change.
 */

import { withDefaultPreemption, withVirtualTimeDefaults } from "@gossip-glomers/challenges";
import { type Invariants, selectWorkload, type TestOptions, type Workload } from "@gossip-glomers/engine";
import type { TestSubject } from "@gossip-glomers/programs/resolved-subject";

/** A test's plain data. It can be sent to another thread. */
export interface TestCase {
  readonly options: TestOptions;
  readonly seed: number;
}

/** A test's code, shared by all runs of one command. */
export interface TestCode {
  readonly subject: TestSubject;
  readonly workload: Workload;
  readonly invariants: Invariants | null;
}

export interface Test extends TestCode, TestCase {}

interface Changes {
  readonly options?: Partial<TestOptions>;
  readonly seed?: number;
}

/**
 * Returns a copy of the test with some changes. If the test is a `CompletedRun`, the copy omits its results.
 */
export function vary({ subject, workload, invariants, options, seed }: Test, changes: Changes): Test {
  return {
    subject,
    workload,
    invariants,
    options: { ...options, ...changes.options },
    seed: changes.seed ?? seed,
  };
}

/** Returns a test of a workload that comes with glomers, without invariants. */
export function createBuiltInTest(subject: TestSubject, options: TestOptions, seed: number): Test {
  return { subject, workload: selectWorkload(options.workload), invariants: null, options, seed };
}

/** Fills in the options whose defaults depend on the subject, so that the trace's header records them. */
export function withSubjectDefaults(test: Test): Test {
  if (test.subject.kind === "bin") return vary(test, {});
  const options = withVirtualTimeDefaults(test.options);
  return vary(test, { options: isPreemptible(test.subject) ? withDefaultPreemption(options) : options });
}

/** Whether the subject has goroutines or threads, to which `--preempt` applies. */
export function isPreemptible(subject: TestSubject): boolean {
  return subject.kind === "module" && subject.runtime.isPreemptible;
}
