/** Chooses the checker for a recorded run from its header. */

import {
  type Checker,
  checkCounter,
  checkEcho,
  checkKafka,
  checkLinearizableByKey,
  checkListAppend,
  checkRwRegister,
  checkSetFull,
  checkUniqueIds,
} from "@gossip-glomers/checkers";
import type { TraceHeader } from "@gossip-glomers/trace";

export function chooseChecker({ workload, options }: Pick<TraceHeader, "workload" | "options">): Checker {
  const models = options["consistency-models"];
  const consistencyModels = Array.isArray(models) ? models.map(String) : [];
  const checkers: { readonly [workload: string]: Checker } = {
    echo: checkEcho,
    "unique-ids": checkUniqueIds,
    broadcast: checkSetFull,
    "g-set": checkSetFull,
    "g-counter": checkCounter,
    "pn-counter": checkCounter,
    kafka: checkKafka,
    "lin-kv": (run) => checkLinearizableByKey(run),
    "txn-list-append": (run, options) => checkListAppend(run, { ...options, consistencyModels }),
    "txn-rw-register": (run, options) => checkRwRegister(run, { ...options, consistencyModels }),
  };
  const checker = checkers[workload];
  if (checker === undefined) throw new Error(`no checker for ${workload}`);
  return checker;
}
