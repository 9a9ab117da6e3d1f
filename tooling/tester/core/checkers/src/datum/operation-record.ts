import { type Operation, operationDatum, Tagged } from "@gossip-glomers/trace";

/** Returns an operation as it appears in results.edn: `#jepsen.history.Op{:index 0, :time 12, …}`. */
export function operationRecord(operation: Operation): Tagged {
  return new Tagged("jepsen.history.Op", operationDatum(operation));
}
