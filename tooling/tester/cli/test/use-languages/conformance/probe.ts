/** The format of the conformance probes. To add a subject, write a file in `probes/` and list it in `subjects.ts`. */

/** The hosts that imitate Node. */
export type Host = "function" | "shared" | "isolated" | "playground";

export interface Probe {
  /**
   * The body of an async function, which returns what it observes as JSON or throws. It may begin with one-line
   * `import` statements. It also runs in real time, so it must observe order and bounds instead of durations.
   */
  readonly code: string;
  /** An export that Node 26.0.0 lacks, such as `util.debounce`. The probe is skipped on a Node without it. */
  readonly requires?: string;
  /** The hosts that run this probe, if they differ from the subject's. */
  readonly hosts?: readonly Host[];
  /** The hosts that may refuse a call by name, instead of matching Node. */
  readonly refusedBy?: readonly Host[];
  /** The hosts that are known to differ from Node. The test fails once one of them matches. */
  readonly exception?: { readonly hosts: readonly Host[]; readonly reason: string };
}

export interface Subject {
  /** The probes by title. A string is short for `{ code }`. */
  readonly probes: Readonly<Record<string, string | Probe>>;
  /** The hosts that run these probes. The default is all of them. */
  readonly hosts?: readonly Host[];
  /** Applies to every probe that has no `refusedBy` of its own. */
  readonly refusedBy?: readonly Host[];
}
