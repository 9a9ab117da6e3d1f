/**
 * The six challenges in fourteen steps. Each step begins with a node that fails, and says why. What the official run of a step is, and
 * what limits it has, stands in the engine's table, under the step's id.
 *
 * In texts, `code` stands between backticks, and a *new word* between asterisks where it is explained. What is between brackets is only
 * said where the run is in sight.
 */
export interface Step {
  readonly id: string;
  /** The first step of each challenge has the challenge's name. */
  readonly challenge: string;
  readonly title: string;
  readonly text: readonly string[];
  /** Something like what is needed, which stands below the text. */
  readonly example?: string;
  /** Names in `reference.ts` that help here. */
  readonly help: readonly string[];
  /** The run to try things with, as options of `glomers test`: short, so that a change is judged at once. */
  readonly options: string;
}

const broadcast = "-w broadcast --time-limit 10 --rate 5 --latency 20 --recovery 5 --node-count";
const large = "-w broadcast --node-count 25 --time-limit 3 --latency 100 --recovery 3";
const kafka = "-w kafka --time-limit 5 --rate 20 --concurrency 2n --latency 5 --recovery 2 --node-count";
const txn =
  "-w txn-rw-register --time-limit 5 --rate 50 --concurrency 2n --latency 5 --latency-dist exponential --availability total --consistency-models";

export const steps: readonly Step[] = [
  {
    id: "1",
    challenge: "Echo",
    title: "Say it back",
    text: [
      "A distributed system is a group of programs, called *nodes*, that work together by sending each other messages. This first system has a single node, n0. *Clients* (c1, c2 and so on) send it a text, and expect the same text back.",
      'This node always answers “hello”. Replace `"hello"` with the text that it was sent: `request.echo`. Your code runs as you type.',
    ],
    help: ["node.serve"],
    options: "-w echo --node-count 1 --time-limit 5 --rate 3",
  },
  {
    id: "2",
    challenge: "Unique ids",
    title: "Never the same id twice",
    text: [
      "Clients ask three nodes for ids. An id may be a number or a string, and no two may ever be equal. A node must answer even while it is cut off from the others. This is called a *partition*.",
      "This node counts: 1, 2, 3. So do the other two. But each has a name of its own, `node.id`. Make that part of the id.",
    ],
    help: ["node.id"],
    options: "-w unique-ids --node-count 3 --time-limit 5 --rate 10 --availability total --at '1-3s cut n0'",
  },
  {
    id: "3a",
    challenge: "Broadcast",
    title: "Remember every number",
    text: [
      "Clients give your node numbers with `broadcast`, one at a time, in the field `message`. With `read`, they ask for all the numbers so far, the last time after a pause at the end of the run.",
      "This node *acknowledges* every number: it replies “ok” when `broadcast` returns. But it remembers none. Add each one to the set `seen`.",
    ],
    help: ["node.serve"],
    options: `${broadcast} 1`,
  },
  {
    id: "3b",
    challenge: "Broadcast",
    title: "Tell the others",
    text: [
      "Now there are five nodes. A client gives each number to only one of them. By the end, all five must have it.",
      "This node keeps each number to itself. If `seen.has(message)`, return at once, or the number would go round for ever. Otherwise store it, and pass it on to each of the `neighbours`.",
    ],
    example: `// broadcast.broadcast is the type of request that clients send.
node.send(neighbours[0], broadcast.broadcast, { message });`,
    help: ["node.send"],
    options: `${broadcast} 5`,
  },
  {
    id: "3c",
    challenge: "Broadcast",
    title: "Survive a partition",
    text: [
      "For a while, some nodes are cut off from the rest, and messages across this partition are lost. Every node must still get every number. [You can drag the partition, or click a connection to cut it.]",
      "In `tell`, replace `node.send` with `await node.rpc`, which throws if no reply comes within a second. Catch that error, and call `tell` again.",
    ],
    help: ["node.rpc"],
    options: `${broadcast} 5 --at '2-6s cut n0 n3'`,
  },
  {
    id: "3d",
    challenge: "Broadcast",
    title: "Fast, with few messages",
    text: [
      "Now there are 25 nodes, and each message takes 100 ms. Going from neighbour to neighbour is slow, and most messages bring nothing new.",
      "Tell all other nodes directly. Then only numbers from clients need to be passed on. Two comments in the code show what to change.",
    ],
    help: ["node.peers", "node.serve"],
    options: `${large} --rate 50`,
  },
  {
    id: "3e",
    challenge: "Broadcast",
    title: "Even fewer messages",
    text: [
      "Now the limit is 20 messages per operation, but numbers may take longer to arrive. So collect them, and send many in one message.",
      "`tell` now sends a list, in a new type of message, and `node.every` runs once a second. Three comments in the code show what to change.",
    ],
    help: ["node.every", "node.rpc", "node.on"],
    options: `${large} --rate 100`,
  },
  {
    id: "4",
    challenge: "Counter",
    title: "Count every add",
    text: [
      "Clients add a `delta` to a counter on three nodes. In the end, all must know the total. They share a small database, the *store* `seq-kv`.",
      "This node reads the total, then writes a larger one. If two nodes do that at once, one add is lost. Replace the body of `add` with `store.update`, which retries if another node wrote first. For example, this adds 1:",
    ],
    example: 'await store.update("total", (total = 0) => total + 1);',
    help: ["store.update", "store.sync", "store.readOr"],
    options: "-w g-counter --node-count 3 --time-limit 5 --rate 10 --latency 85 --recovery 5",
  },
  {
    id: "5a",
    challenge: "Log",
    title: "A log on one node",
    text: [
      "Clients append messages to logs, each of which has a key. `send` appends a message and returns its position in the log, the *offset*. `poll` reads a log from an offset on. `commit_offsets` saves how far a client has read.",
      "One of this node's answers is off by one. The story on the right shows which.",
    ],
    help: ["node.serve"],
    options: `${kafka} 1`,
  },
  {
    id: "5b",
    challenge: "Log",
    title: "Two nodes, one log",
    text: [
      "A message may be sent to one node and read from the other, at the same offset.",
      "Here each node has logs of its own, and both count from 0. Both nodes can reach `lin-kv`, a store whose answers are never out of date: `const store = linKv(node)`. `store.update` changes a value without losing what the other node wrote.",
    ],
    help: ["linKv", "store.update", "store.readOr", "store.write"],
    options: `${kafka} 2`,
  },
  {
    id: "5c",
    challenge: "Log",
    title: "Ask less often",
    text: [
      "The same two nodes, but with fewer messages than your node of step 5b needs.",
      "This node asks the store for every `send` and every `poll`. What if one of the two nodes kept all the logs, and only the other one had to ask?",
    ],
    help: ["message", "node.on", "node.rpc", "node.nodeIds"],
    options: `${kafka} 2`,
  },
  {
    id: "6a",
    challenge: "Transactions",
    title: "Several things at once",
    text: [
      'A *transaction* is a list of reads and writes that belong together, such as `[["r", 1, null], ["w", 1, 6]]`: read key 1, then write 6 to it. The answer is the same list, with the value that was read in place of `null`.',
      "This node refuses to read a key that has no value yet. It should answer `null`.",
    ],
    help: ["node.serve"],
    options: `${txn} read-uncommitted --node-count 1`,
  },
  {
    id: "6b",
    challenge: "Transactions",
    title: "Always answer",
    text: [
      "Now there are two nodes, and the network between them breaks. Each node must answer every request, even when it cannot reach the other.",
      "This node waits until the other one has confirmed each write. Can it answer without waiting?",
    ],
    help: ["node.send", "node.on"],
    options: `${txn} read-uncommitted --node-count 2 --at '2-3s cut n0'`,
  },
  {
    id: "6c",
    challenge: "Transactions",
    title: "All of it or nothing",
    text: [
      "Nobody may see half of a transaction. Databases call this *read committed*.",
      "This node sends each write in a message of its own, and somebody may read between two of them. What has to travel together?",
    ],
    help: ["node.send", "node.on"],
    options: `${txn} read-committed --node-count 2`,
  },
];

export function stepOf(id: string): Step | null {
  return steps.find((step) => step.id === id) ?? null;
}

/** The first step of each challenge. */
export const challenges: readonly Step[] = steps.filter(
  ({ challenge }, index) => steps[index - 1]?.challenge !== challenge,
);

export function nextOf(step: Step): Step | null {
  return steps[steps.indexOf(step) + 1] ?? null;
}
