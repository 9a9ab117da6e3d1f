/**
 * Finds which of Adya's phenomena a dependency graph has, under Elle's names, with a cycle for each
 * (MAELSTROM.md 15.5).
 *
 * Each strongly connected component is searched separately, from the most severe kind to the mildest. The
 * search first uses only data dependencies, then adds process order, then real-time order. It skips any kind
 * that an earlier result implies. Elle may still report such a kind, because its search for one kind can
 * return a cycle of another.
 *
 * This order keeps each search simple. When the search for G0-process begins, the component has no G0, so any
 * cycle of ww and process edges needs a process edge. When the search for G2-item begins, no cycle has only
 * nonadjacent rw edges, so any cycle with an rw edge is a G2-item.
 */

import type { CycleName, DataCycleName } from "../../../anomaly-names.ts";
import { impliedAnomalies } from "../model/anomalies.ts";
import { impossibleModels } from "../model/boundary.ts";
import { friendlyModelName } from "../model/consistency-models.ts";
import { cyclicComponents } from "./components.ts";
import { type Cycle, CycleSearch } from "./cycle-search.ts";
import { EdgeIndex } from "./edge-index.ts";
import { edgeTo, type Graph, relationsOf, subgraph, targetOf, withoutHubs } from "./graph.ts";
import { cyclicComponentsOfExtension } from "./product-graph.ts";
import { DATA, PROCESS, type Precedence, preferredRelation, REALTIME, RW, WR, WW } from "./relation.ts";

/**
 * `relations[i]` labels the edge from `vertices[i]` to the next vertex. The last edge leads back to the first
 * vertex.
 */
export interface ClassifiedCycle {
  readonly kind: CycleName;
  readonly vertices: Cycle;
  readonly relations: readonly number[];
}

/**
 * A strongly connected component that must contain a prohibited cycle. It serves as proof even if no search
 * finds the cycle.
 */
export interface CycleProof extends Subgraph {
  /** For example, `PL-1-cycle-exists`. */
  readonly kind: CycleName;
  readonly model: string;
  /** The vertices of the smallest component that violates `model`. */
  readonly vertices: readonly number[];
}

interface Subgraph {
  readonly relations: number;
  /** Whether each edge of `relations` may be followed by one rw edge. */
  readonly isExtendedByRw?: boolean;
}

/** A search that spent its budget without finding a cycle. */
interface UndecidedSearch {
  readonly kind: string;
  readonly componentSize: number;
}

export interface CycleReport {
  readonly cycles: readonly ClassifiedCycle[];
  readonly proofs: readonly CycleProof[];
  readonly undecided: readonly UndecidedSearch[];
}

/**
 * Each cycle kind has three variants, such as G0, G0-process and G0-realtime. `order` is the edge type that a
 * variant may use in addition to data dependencies.
 */
const VARIANTS = [
  { suffix: "", order: 0 },
  { suffix: "-process", order: PROCESS },
  { suffix: "-realtime", order: REALTIME },
];

/** From the most severe kind to the mildest. */
const SEARCHES: { readonly [kind: string]: (search: CycleSearch, order: number) => Cycle | null } = {
  G0: (search, order) => search.findCycle(WW | order),
  G1c: (search, order) => search.findCycle(WW | WR | order),
  "G-single-item": (search, order) => search.findCycleThroughRw(WW | WR | order),
  "G-nonadjacent-item": (search, order) => search.findCycleWithNonadjacentRw(WW | WR | order),
  "G2-item": (search, order) => search.findCycleThroughRw(DATA | order),
};

/** For each model, the subgraph that must be acyclic. Weaker models come first. */
const ACYCLIC_SUBGRAPHS: readonly (Subgraph & { readonly model: string })[] = [
  { model: "PL-1", relations: WW },
  { model: "PL-2", relations: WW | WR },
  { model: "PL-SI", relations: WW | WR, isExtendedByRw: true },
  { model: "PL-2.99", relations: DATA },
  { model: "strong-session-PL-1", relations: WW | PROCESS },
  { model: "strong-session-PL-2", relations: WW | WR | PROCESS },
  { model: "strong-session-snapshot-isolation", relations: WW | WR | PROCESS, isExtendedByRw: true },
  { model: "strong-session-serializable", relations: DATA | PROCESS },
  { model: "strong-PL-1", relations: WW | REALTIME },
  { model: "strong-PL-2", relations: WW | WR | REALTIME },
  { model: "strong-snapshot-isolation", relations: WW | WR | REALTIME, isExtendedByRw: true },
  { model: "PL-SS", relations: DATA | REALTIME },
];

/**
 * Finds one shortest cycle for each kind and component.
 *
 * @param budget the number of edges that one search in one component may look at
 */
export function findCycles(graph: Graph, precedence: Precedence, budget: number): CycleReport {
  const cycles: ClassifiedCycle[] = [];
  const proofs: CycleProof[] = [];
  const undecided: UndecidedSearch[] = [];
  for (const members of cyclicComponents(graph, DATA | PROCESS | REALTIME)) {
    const component = subgraph(graph, members);
    const toOriginal = (vertices: readonly number[]): number[] =>
      vertices.map((vertex) => members[vertex] ?? 0);
    // A transaction that reads its own later write is a G1c of length one. Like Elle, detect this only inside
    // a cyclic component.
    const selfReader = members.findIndex((vertex) => graph.edges[vertex]?.includes(edgeTo(vertex, WR)));

    const found = searchComponent(component, precedence, selfReader, budget);
    for (const cycle of found.cycles) cycles.push({ ...cycle, vertices: toOriginal(cycle.vertices) });
    for (const proof of findProofs(component))
      proofs.push({ ...proof, vertices: toOriginal(proof.vertices) });
    undecided.push(...found.undecided);
  }
  return { cycles, proofs, undecided };
}

/** Returns the relation with which Elle labels the edge between two vertices, or 0 if there is no edge. */
type LabelEdge = (from: number, to: number) => number;

function relabel({ size, edges }: Graph, labelEdge: LabelEdge): Graph {
  const lists = edges.map((list, from) =>
    list.map((edge) => edgeTo(targetOf(edge), labelEdge(from, targetOf(edge)))),
  );
  return { size, edges: lists };
}

/** @param selfReader a vertex that had a wr edge to itself, or -1 */
function searchComponent(
  component: Graph,
  precedence: Precedence,
  selfReader: number,
  budget: number,
): Omit<CycleReport, "proofs"> {
  const index = new EdgeIndex(component);
  const labelEdge: LabelEdge = (from, to) => preferredRelation(precedence, index.relationsBetween(from, to));
  const graph = relabel(component, labelEdge);
  const search = new CycleSearch(graph, (from, to) => labelEdge(from, to) === RW, budget);

  const cycles: ClassifiedCycle[] = [];
  const undecided: UndecidedSearch[] = [];
  const implied = new Set<string>();
  for (const { suffix, order } of VARIANTS) {
    if (order !== 0 && !hasRelation(graph, order)) continue;
    for (const [baseKind, find] of Object.entries(SEARCHES)) {
      const soughtKind = baseKind + suffix;
      if (implied.has(soughtKind)) continue;
      const vertices = baseKind === "G1c" && selfReader !== -1 ? [selfReader] : find(search, order);
      if (vertices === null) {
        if (search.isExhausted) undecided.push({ kind: soughtKind, componentSize: graph.size });
        continue;
      }
      const relations = relationsAlong(vertices, labelEdge);
      const kind = classifyCycle(relations);
      cycles.push({ kind, vertices, relations });
      for (const consequence of impliedAnomalies([soughtKind, kind])) implied.add(consequence);
    }
  }
  return { cycles, undecided };
}

function hasRelation(graph: Graph, relation: number): boolean {
  return graph.edges.some((edges) => edges.some((edge) => relationsOf(edge) === relation));
}

function relationsAlong(cycle: Cycle, labelEdge: LabelEdge): readonly number[] {
  // A cycle of length one is a transaction that reads its own write. Hard-code the wr edge, because a
  // component omits self-loops.
  if (cycle.length === 1) return [WR];
  return cycle.map((vertex, i) => labelEdge(vertex, cycle[(i + 1) % cycle.length] ?? vertex));
}

/** Elle's name for a cycle whose edges have these relations, in this order. */
export function classifyCycle(relations: readonly number[]): CycleName {
  const baseKind = classifyByData(relations);
  if (relations.includes(REALTIME)) return `${baseKind}-realtime`;
  return relations.includes(PROCESS) ? `${baseKind}-process` : baseKind;
}

function classifyByData(relations: readonly number[]): DataCycleName {
  const rwCount = relations.filter((relation) => relation === RW).length;
  if (rwCount === 0) return relations.includes(WR) ? "G1c" : "G0";
  if (rwCount === 1) return "G-single-item";
  const hasAdjacentRw = relations.some(
    (relation, i) => relation === RW && relations[(i + 1) % relations.length] === RW,
  );
  return hasAdjacentRw ? "G2-item" : "G-nonadjacent-item";
}

/** Finds a cyclic component for each violated model, skipping a model if a weaker one is already violated. */
function findProofs(component: Graph): readonly CycleProof[] {
  const proofs: CycleProof[] = [];
  for (const { model, ...edges } of ACYCLIC_SUBGRAPHS) {
    if (impossibleModels(proofs.map(({ kind }) => kind)).has(model)) continue;
    const findComponents = edges.isExtendedByRw ? cyclicComponentsOfExtension : cyclicComponents;
    const [smallest] = findComponents(component, edges.relations)
      .map((members) => withoutHubs(component, members))
      .sort((a, b) => a.length - b.length);
    if (smallest === undefined) continue;
    proofs.push({
      kind: `${model}-cycle-exists`,
      model: friendlyModelName(model),
      ...edges,
      vertices: smallest,
    });
  }
  return proofs;
}
