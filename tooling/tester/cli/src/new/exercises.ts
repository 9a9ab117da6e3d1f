/** The suggested command and the next exercise for each workload. They are the same in every language. */
import type { WorkloadName } from "@gossip-glomers/protocol";

interface Exercise {
  /** The `glomers test` options for a short test, which the template and any other correct node pass. */
  readonly options: string;
  /** Replaces `options` for an empty node, if they ask for more than the challenge's first part does. */
  readonly optionsIfEmpty?: string;
  /** The README's last paragraph. Where possible, it suggests a test that the template fails. */
  readonly next: string;
  /** Why the template fails the first part of its challenge, if it does. */
  readonly shortcoming?: string;
}

const SINGLE_NODE = "--node-count 1 --rate 100 --time-limit 5";
const ADD_SECOND_NODE = "Try `--node-count 2`: the nodes do not communicate yet.";
const GOSSIP_EXERCISE: Exercise = {
  options: "--node-count 3 --rate 20 --time-limit 5",
  next: 'Add `--at "1-3s cut n0"`: this partitions the network for two seconds. Messages sent then are lost, because the node sends everything only once.',
};

export const exercises: Readonly<Record<WorkloadName, Exercise>> = {
  echo: {
    options: "--node-count 1 --time-limit 3",
    next: "This node solves its challenge. The next one is unique-ids.",
  },
  "unique-ids": {
    options: "--node-count 3 --rate 100 --time-limit 5 --availability total --nemesis partition",
    next: 'Try `--time-limit 10 --at "1-2s kill n0"` without `--availability total`: a restarted node counts from 1 again and repeats its IDs.',
  },
  broadcast: { ...GOSSIP_EXERCISE, optionsIfEmpty: "--node-count 1 --rate 20 --time-limit 5 --recovery 1" },
  "g-set": GOSSIP_EXERCISE,
  "g-counter": {
    ...GOSSIP_EXERCISE,
    shortcoming:
      "This node does not pass yet: it sends each add to its peers only once, so a partition loses adds.",
  },
  "pn-counter": GOSSIP_EXERCISE,
  kafka: { options: `${SINGLE_NODE} --concurrency 2n --recovery 1`, next: ADD_SECOND_NODE },
  "lin-kv": { options: SINGLE_NODE, next: ADD_SECOND_NODE },
  "txn-list-append": { options: `${SINGLE_NODE} --concurrency 2n`, next: ADD_SECOND_NODE },
  "txn-rw-register": {
    options: `${SINGLE_NODE} --concurrency 2n --consistency-models read-uncommitted`,
    next: ADD_SECOND_NODE,
  },
};

/** @param isEmpty - whether the user writes the handlers, beginning with the challenge's first part */
export function getTestOptions(workload: WorkloadName, isEmpty: boolean): string {
  const { options, optionsIfEmpty = options } = exercises[workload];
  return isEmpty ? optionsIfEmpty : options;
}
