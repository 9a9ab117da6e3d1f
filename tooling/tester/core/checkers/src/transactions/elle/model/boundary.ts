/**
 * Maps consistency models (consistency-models.ts) to the anomalies that they prohibit (anomalies.ts), and
 * anomalies to the models that they rule out.
 */
import { anomaliesImplying, impliedAnomalies } from "./anomalies.ts";
import {
  canonicalModelName,
  consistencyModelNames,
  friendlyModelName,
  prohibits,
  strongerThan,
} from "./consistency-models.ts";
import { invert, reachable } from "./name-graph.ts";

const weakerThan = invert(strongerThan);
const prohibitedBy = invert(prohibits);
const knownModels: ReadonlySet<string> = new Set(consistencyModelNames);

/** The names in `models` that Elle does not know. */
export function modelsUnknownToElle(models: readonly string[]): readonly string[] {
  return models.filter((name) => !knownModels.has(name));
}

/**
 * Returns the models that Elle does not check, such as read-your-writes. It prohibits no anomaly for them, so
 * every history passes.
 */
export function uncheckedModels(models: readonly string[]): readonly string[] {
  return models.filter((name) => anomaliesProhibitedBy([name]).size === 0);
}

/** The anomalies that violate at least one of `models`. */
export function anomaliesProhibitedBy(models: readonly string[]): ReadonlySet<string> {
  const required = reachable(strongerThan, models.map(canonicalModelName));
  return anomaliesImplying([...required].flatMap((model) => prohibits.get(model) ?? []));
}

/** The canonical names of the models that `anomalies` rule out. */
export function impossibleModels(anomalies: Iterable<string>): ReadonlySet<string> {
  const violated = [...impliedAnomalies(anomalies)].flatMap((anomaly) => prohibitedBy.get(anomaly) ?? []);
  return reachable(weakerThan, violated);
}

/** The canonical names of `model` and of the models above it in Elle's hierarchy. */
export function modelsImplying(model: string): ReadonlySet<string> {
  return reachable(weakerThan, [canonicalModelName(model)]);
}

/** The fields `not` and `also-not` of Elle's result, as sorted friendly names. */
export interface Boundary {
  /** The weakest models that are ruled out. */
  readonly not: readonly string[];
  /** The other models that are ruled out. */
  readonly alsoNot: readonly string[];
}

/** @param impossible the canonical names of all models that are ruled out */
export function boundaryOf(impossible: ReadonlySet<string>): Boundary {
  const isWeakest = (model: string): boolean =>
    [...reachable(strongerThan, [model])].every((weaker) => weaker === model || !impossible.has(weaker));
  const weakest = [...impossible].filter(isWeakest);
  const others = [...impossible].filter((model) => !isWeakest(model));
  return { not: weakest.map(friendlyModelName).sort(), alsoNot: others.map(friendlyModelName).sort() };
}
