/**
 * Elle's list-append: transactions append unique elements to lists, and read whole lists (MAELSTROM.md 15.3).
 */
import { identityOf } from "../../../datum/identity.ts";
import { isWrite } from "../../transaction.ts";
import type { DataType } from "../analysis.ts";
import { PROCESS, REALTIME, RW, WR, WW } from "../graph/relation.ts";
import { addDataEdges, createExplainer } from "../key-versions.ts";
import { findLostUpdates } from "../lost-update.ts";
import { addCases } from "../witness.ts";
import { addInternalAnomalies } from "./internal.ts";
import { groupByKey, lastElement } from "./key-history.ts";
import { addReadAnomalies, findDirtyUpdates } from "./reads.ts";

export const listAppend: DataType = {
  write: "append",
  precedence: [WW, WR, RW, PROCESS, REALTIME],
  inferDependencies(transactions, graph, anomalies) {
    const keys = groupByKey(transactions);
    for (const key of keys.values()) addCases(anomalies, "dirty-update", findDirtyUpdates(key));
    for (const key of keys.values()) addReadAnomalies(key, anomalies);
    addInternalAnomalies(transactions, anomalies);
    addCases(anomalies, "lost-update", findLostUpdates(transactions));
    for (const { versions } of keys.values())
      addDataEdges(versions.values(), graph, { allowSelfEdges: false });
    return createExplainer((step) => {
      const element = isWrite(step) ? step.value : lastElement(step.value);
      return keys.get(step.keyIdentity)?.versions.get(identityOf(element));
    });
  },
};
