/**
 * Deliberately faulty nodes for `read-reports/claims-under-random-faults.slow.test.ts`, by workload. Each has
 * a bug that a learner might write. Do not fix them.
 *
 * To add a bug:
 *
 * 1. Add an entry to the table in its workload's file. The key completes the sentence "a node that ...", and
 *    must be unique in the workload. The value registers the node's handlers.
 * 2. If the node sends clients' values to its peers, use the fields that the file's header names. The test
 *    reads those fields to learn what each message really carries.
 * 3. Use only the node's timers, clock and random numbers, so that a seed always gives the same run.
 * 4. In `tooling/tester/cli`, run `vitest run test/read-reports/claims`. A failure means that an explanation is false or
 *    too long, or that step 2 was missed.
 *
 * The files are JavaScript because the nodes exchange untyped messages, and some break their contract.
 */
import { broadcastBugs } from "./broadcast.mjs";
import { deltaCounterBugs } from "./counter-deltas.mjs";
import { serviceCounterBugs } from "./counter-services.mjs";
import { stateCounterBugs } from "./counter-state.mjs";
import { echoBugs } from "./echo.mjs";
import { kafkaBugs } from "./kafka.mjs";
import { primaryKvBugs } from "./lin-kv-primary.mjs";
import { replicatedKvBugs } from "./lin-kv-replicated.mjs";
import { serviceKvBugs } from "./lin-kv-services.mjs";
import { inMemoryListBugs } from "./list-append-in-memory.mjs";
import { serviceListBugs } from "./list-append-services.mjs";
import { rwRegisterBugs } from "./rw-register.mjs";
import { uniqueIdBugs } from "./unique-ids.mjs";

export const faultyNodes = {
  broadcast: broadcastBugs,
  echo: echoBugs,
  "pn-counter": { ...deltaCounterBugs, ...stateCounterBugs, ...serviceCounterBugs },
  "unique-ids": uniqueIdBugs,
  kafka: kafkaBugs,
  "lin-kv": { ...replicatedKvBugs, ...primaryKvBugs, ...serviceKvBugs },
  "txn-list-append": { ...inMemoryListBugs, ...serviceListBugs },
  "txn-rw-register": rwRegisterBugs,
};
