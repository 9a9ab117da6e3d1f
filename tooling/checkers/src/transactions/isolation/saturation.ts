/**
 * Decides read atomic and causal consistency in polynomial time, by saturating the commit order (Biswas and
 * Enea, "On the Complexity of Checking Transactional Consistency", OOPSLA 2019).
 *
 * Both models have the same axiom. Suppose transaction R reads a key from W, and V also writes that key. If V
 * is visible to R, then V commits before W.
 *
 * The models define visibility differently. Under read atomic, V is visible to R if R read from V, or V
 * precedes R in the client order. Causal consistency uses the transitive closure of that relation. Visibility
 * does not depend on the commit order, so nothing has to be guessed: the history is valid exactly if the
 * edges V → W close no cycle.
 *
 * An edge is added only once the candidate order contradicts it.
 */
import type { Transaction } from "../transaction.ts";
import type { Read, Version, Write } from "./accesses.ts";
import type { CandidateOrder, CycleRefutation, Refutation } from "./candidate-order.ts";
import { precedes } from "./guarantee.ts";
import { AncestorSearch, type Path } from "./ordered-graph.ts";
import type { WorkMeter } from "./work-meter.ts";

/**
 * Returns the last of `writes` that is visible to `reader`. The writes are in commit order, and all commit
 * before the reader.
 */
type VisibilityTest = (reader: Transaction, writes: readonly Write[]) => VisibleWrite | null;

interface VisibleWrite {
  readonly write: Write;
  /** The dependency path from the writer to the reader. */
  readonly path: Path<never>;
}

/**
 * @returns a refutation, or null if the guarantee holds. In that case, `candidate` is a valid commit order.
 */
export function saturate(candidate: CandidateOrder, meter: WorkMeter): Refutation | null {
  const { dependencies, graph } = candidate;
  const isCausal = dependencies.guarantee.level === "causal";
  const findVisible = isCausal ? transitiveVisibility(candidate, meter) : directVisibility(candidate);

  /** Returns the writes that commit after `version` and before `read`, according to the candidate order. */
  function writesBetween(version: Version, read: Read): Write[] {
    const readAt = candidate.startPosition(read.transaction);
    const writes: Write[] = [];
    let next = candidate.versionAfter(version);
    while (next !== undefined && candidate.commitPosition(next.transaction) < readAt) {
      writes.push(next);
      next = candidate.versionAfter(next);
    }
    meter.spend(writes.length);
    return writes;
  }

  /**
   * Applies the axiom to a `read` that returned `version`. If the reader can see another write to the key,
   * orders that write before `version`.
   */
  function enforceAxiom(version: Version, read: Read): Refutation | null {
    for (;;) {
      const writes = writesBetween(version, read);
      const visible = writes.length === 0 ? null : findVisible(read.transaction, writes);
      if (visible === null) return null;
      const { write, path } = visible;
      const missed: CycleRefutation = {
        kind: "cycle",
        earlier: version,
        later: write,
        read,
        path,
        isVisibility: true,
      };
      if (version.kind === "initial") return missed;

      const from = dependencies.commitNode(write.transaction);
      const to = dependencies.commitNode(version.transaction);
      const pathBack = graph.findPath(to, [from]);
      if (pathBack !== null) {
        const reversed: CycleRefutation = {
          kind: "cycle",
          earlier: write,
          later: version,
          read: null,
          path: pathBack,
          isVisibility: false,
        };
        return { kind: "cases", cases: [missed, reversed] };
      }
      candidate.addEdges([from], to, { earlier: write, later: version, reason: missed });
    }
  }

  return candidate.sweep((version) => {
    for (const read of version.readers ?? []) {
      const refutation = enforceAxiom(version, read);
      if (refutation !== null) return refutation;
    }
    return null;
  });
}

function directVisibility({ dependencies }: CandidateOrder): VisibilityTest {
  const { order } = dependencies.guarantee;
  return (reader, writes) => {
    const observed = new Set<Transaction>();
    dependencies.observedWrites(reader, (_type, write) => observed.add(write.transaction));
    const write = writes.findLast(
      ({ transaction }) => observed.has(transaction) || precedes(order, transaction, reader),
    );
    if (write === undefined) return null;
    const nodes = [dependencies.commitNode(write.transaction), dependencies.startNode(reader)];
    return { write, path: { nodes, labels: [] } };
  };
}

function transitiveVisibility(candidate: CandidateOrder, meter: WorkMeter): VisibilityTest {
  const { dependencies, graph } = candidate;
  // The search can use commit positions to prune, because a transaction is visible only if it commits before
  // the reader.
  const search = new AncestorSearch(dependencies.build(dependencies.observedWrites), graph.positions, meter);
  return (reader, writes) => {
    const oldest = writes[0]?.transaction ?? reader;
    search.run([dependencies.startNode(reader)], candidate.commitPosition(oldest));
    const write = writes.findLast(({ transaction }) =>
      search.hasReached(dependencies.commitNode(transaction)),
    );
    if (write === undefined) return null;
    return { write, path: search.pathFrom(dependencies.commitNode(write.transaction)) };
  };
}
