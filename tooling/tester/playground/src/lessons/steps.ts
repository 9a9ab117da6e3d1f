/**
 * The six challenges in fourteen steps. Each step poses a problem, and begins with a failing node. Within a
 * challenge, that node is the previous step's solution. `challenges` defines each step's task, official test
 * and limits under the same id.
 *
 * The texts state what must hold, and leave the code to the hints in `guides.ts`. They use the markup of
 * `app/markup.tsx`.
 */
import { listOfficialArguments, PARTS, type Part, withoutTargets } from "@gossip-glomers/challenges";
import { workloadNames } from "@gossip-glomers/engine";
import type { WorkloadName } from "@gossip-glomers/protocol";

export interface Step {
  readonly id: string;
  /** The name of the challenge that the step belongs to. */
  readonly challenge: string;
  readonly title: string;
  /** The paragraph after the task's goal, which says how the starter code falls short. */
  readonly starterText: string;
  /** The entries of `reference.ts` to list first. */
  readonly relevantApi: readonly string[];
  /** Arguments of `glomers test` for the short run, which follows every edit and so must be quick. */
  readonly options: string;
}

const BROADCAST_OPTIONS = "-w broadcast --time-limit 10 --rate 5 --latency 20 --recovery 5";
const LARGE_BROADCAST_OPTIONS =
  "-w broadcast --node-count 25 --time-limit 3 --latency 100 --jitter --recovery 3";
const KAFKA_OPTIONS = "-w kafka --time-limit 5 --rate 20 --concurrency 2n --latency 5 --recovery 2";
const TXN_OPTIONS =
  "-w txn-rw-register --time-limit 6 --rate 50 --concurrency 2n --latency 5 --latency-dist exponential --fifo --availability total --recovery 2";
/** Provokes a fractured read with long transactions, unevenly delayed writes, and empty keys. */
const OVERTAKING_TXN_OPTIONS =
  "-w txn-rw-register --time-limit 2 --rate 200 --concurrency 2n --latency 5 --latency-dist exponential --fifo --availability total --recovery 2 --max-txn-length 8 --key-count 20 --max-writes-per-key 2";

export const STEPS: readonly [Step, ...Step[]] = [
  {
    id: "1",
    challenge: "Echo",
    title: "Echo a message",
    starterText:
      "This node’s reply is wrong. The run shows what a client sent and received. Change the code until the run is valid: it runs as you type.",
    relevantApi: ["node.serve"],
    options: "-w echo --node-count 1 --time-limit 5 --rate 3 --recovery 0",
  },
  {
    id: "2",
    challenge: "Unique IDs",
    title: "Generate unique IDs",
    starterText:
      "This node never repeats an ID of its own, and yet the run fails. Every node runs the same code, with its own copy of each variable. How can the nodes avoid duplicate IDs without exchanging messages?",
    relevantApi: ["node.id"],
    options:
      "-w unique-ids --node-count 3 --time-limit 5 --rate 10 --availability total --recovery 0 --at '1-3s cut n0'",
  },
  {
    id: "3a",
    challenge: "Broadcast",
    title: "Store every value",
    starterText:
      "When `broadcast` returns, the node replies “ok”. That *acknowledges* the value: it is a promise that later reads will return it. This node does not keep its promise.",
    relevantApi: ["node.serve"],
    options: `${BROADCAST_OPTIONS} --node-count 1`,
  },
  {
    id: "3b",
    challenge: "Broadcast",
    title: "Forward every value",
    starterText:
      "Nodes share no memory, so a node knows only what reaches it in a message. At the start, `topology` gives each node a few *neighbours*, through which all others can be reached. Forward each value, and make sure that it does not circulate forever.",
    relevantApi: ["node.send", "node.id"],
    options: `${BROADCAST_OPTIONS} --node-count 5`,
  },
  {
    id: "3c",
    challenge: "Broadcast",
    title: "Survive a partition",
    starterText:
      "This node worked in 3b. But the network never tells a sender that a message was lost, or when a partition ends. How can a node be sure that its neighbour has received a value? [You can drag the partition, or click a link to disconnect it.]",
    relevantApi: ["node.rpc", "node.after"],
    options: `${BROADCAST_OPTIONS} --node-count 5 --at '2-6s cut n0 n3'`,
  },
  {
    id: "3d",
    challenge: "Broadcast",
    title: "Fast, with few messages",
    starterText:
      "This node is correct, but it is too slow and sends too many messages. The `neighbours` form a 5 × 5 grid, but you need not use them: any node can send to any other. Which route should a value take?",
    relevantApi: ["node.peers", "node.nodeIds"],
    options: `${LARGE_BROADCAST_OPTIONS} --rate 50`,
  },
  {
    id: "3e",
    challenge: "Broadcast",
    title: "Even fewer messages",
    starterText:
      "Sending one value to 24 nodes costs 24 messages and 24 replies, and this node does no more than that. But a custom message type can hold anything. How can you trade latency for fewer messages?",
    relevantApi: ["message", "node.on", "node.every"],
    options: `${LARGE_BROADCAST_OPTIONS} --rate 100`,
  },
  {
    id: "4",
    challenge: "Counter",
    title: "Count every add",
    starterText:
      "This node would be right if it were alone. But each request to the store takes time, and the other nodes work meanwhile. Find in the run where an add gets lost, and make that impossible.",
    relevantApi: ["kv.update", "kv.sync", "kv.readOr"],
    options: "-w g-counter --node-count 3 --time-limit 5 --rate 10 --latency 85 --recovery 5",
  },
  {
    id: "5a",
    challenge: "Log",
    title: "A log on one node",
    starterText:
      "An offset must mean the same message in every reply. This node’s replies contradict each other.",
    relevantApi: ["node.serve"],
    options: `${KAFKA_OPTIONS} --node-count 1`,
  },
  {
    id: "5b",
    challenge: "Log",
    title: "Two nodes, one log",
    starterText:
      "Here each node has logs of its own, and both count from 0. How can they agree on which message gets which offset?",
    relevantApi: ["linKv", "kv.update", "kv.readOr"],
    options: `${KAFKA_OPTIONS} --node-count 2`,
  },
  {
    id: "5c",
    challenge: "Log",
    title: "Fewer store requests",
    starterText:
      "This node calls the store on every `send` and every `poll`. What does it need the store for, and could something cheaper do that job?",
    relevantApi: ["node.rpc", "forwardError", "node.nodeIds"],
    options: `${KAFKA_OPTIONS} --node-count 2`,
  },
  {
    id: "6a",
    challenge: "Transactions",
    title: "Single-node transactions",
    starterText:
      "Every transaction must succeed, including the very first. On this node, some transactions fail.",
    relevantApi: ["node.serve"],
    options: `${TXN_OPTIONS} --consistency-models read-uncommitted --node-count 1`,
  },
  {
    id: "6b",
    challenge: "Transactions",
    title: "Stay available",
    starterText:
      "This node does not replicate its writes, so a client of the other node never sees them. How can it replicate them, and still reply to every request?",
    relevantApi: ["message", "node.on", "node.peers"],
    options: `${TXN_OPTIONS} --consistency-models read-uncommitted --node-count 2 --at '2-3s cut n0'`,
  },
  {
    id: "6c",
    challenge: "Transactions",
    title: "All or nothing",
    starterText:
      "On one node, this code runs a transaction without interruption. Why can a client of the other node see only some of its writes?",
    relevantApi: ["message", "node.on"],
    options: `${OVERTAKING_TXN_OPTIONS} --consistency-models read-committed --node-count 2`,
  },
];

export const FIRST_STEP: Step = STEPS[0];

/** The first step of each challenge. */
export const CHALLENGE_STARTS: readonly Step[] = STEPS.filter(
  ({ challenge }, index) => STEPS[index - 1]?.challenge !== challenge,
);

/** Looks up an id from outside, such as one in a URL. */
export function findStep(id: string): Step | null {
  return STEPS.find((step) => step.id === id) ?? null;
}

/** @throws {Error} if there is no such step */
export function getStep(id: string): Step {
  const step = findStep(id);
  if (step === null) throw new Error(`there is no step ${id}`);
  return step;
}

export function getNextStep(step: Step): Step | null {
  return STEPS[STEPS.indexOf(step) + 1] ?? null;
}

/** Lists all steps of the challenge that a step belongs to. */
export function listChallengeSteps({ challenge }: Step): readonly Step[] {
  return STEPS.filter((step) => step.challenge === challenge);
}

export function getWorkload({ options }: Step): WorkloadName {
  const workload = workloadNames.find((name) => options.includes(`-w ${name} `));
  if (workload === undefined) throw new Error(`no workload in ${options}`);
  return workload;
}

/** Returns the arguments of the step's official test, in virtual time. */
export function getOfficialOptions(step: Step): string {
  return listOfficialArguments(getPart(step)).join(" ");
}

export function getPart(step: Step): Part {
  const part = PARTS.find(({ id }) => id === step.id);
  if (part === undefined) throw new Error(`there is no official run for step ${step.id}`);
  return withoutTargets(part);
}
