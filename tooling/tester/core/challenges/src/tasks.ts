/**
 * The task, hints and lesson of each official part. The terminal and the playground both show these texts, so
 * they name no language and no library. What a pass requires is in `conditions.ts`, and example messages are in
 * the protocol's reference.
 *
 * The texts support two kinds of markup: backticks around code, and asterisks around a newly defined term.
 */
import type { ServiceName } from "@gossip-glomers/protocol";

export interface Task {
  /** The task in one short paragraph. It assumes that the reader has solved the previous part. */
  readonly goal: string;
  /** Paragraphs with the other facts that a solution needs. */
  readonly details: readonly string[];
  /** The key-value store that the part introduces or needs. */
  readonly service?: ServiceName;
  /** The first hint directs attention to the difficulty, without naming the remedy. */
  readonly question: string;
  /** The second hint names the technique that solves the task. */
  readonly idea: string;
  /**
   * The last hint gives the steps of a solution. The playground's editor replaces this hint with edits to the
   * starter code. The playground's `test/course/outlines` has a node that follows these steps.
   */
  readonly outline: readonly string[];
  /**
   * Shown after a pass. It names the usual solution, why it works, and what it costs. It must not claim that
   * the user wrote that solution, because any passing node gets this text.
   */
  readonly summary: string;
}

const TOPOLOGY =
  "Before the first `broadcast`, each node receives a `topology` request, which suggests a few *neighbours* for every node.";

const OWN_MESSAGES =
  "A node can send any other node a message, with a type and fields that you choose. The `init` request lists the IDs of all nodes.";

const EFFICIENT_BROADCAST: Pick<Task, "details"> = {
  details: [
    "`topology` suggests a 5 × 5 grid, but you may ignore it: any node can send to any other.",
    "An *operation* is a client request. About half of all operations are reads. Every message between two nodes counts, including replies. A value’s *latency* is how long it takes to reach all nodes. The test measures it from the reply to `broadcast` until the last read, on any node, that still lacks the value.",
    "The performance limits apply only to the test without a partition.",
  ],
};

const LOG_RULES = [
  "Within a log, a later message should get a higher offset, but the test checks this only among the sends of one client. Offsets may have gaps. A `poll` request has a starting offset for each key, and returns `[offset, message]` pairs in order, from that offset on. The reply may stop before the end of a log, and may omit a key that has no messages.",
  "To *commit* an offset is to record that the log has been processed up to that offset. A key has one committed offset, which all clients share. `list_committed_offsets` returns it for each key that has one, whichever client asks.",
];

const LIN_KV =
  "`lin-kv` is a *key-value store* that the test runs for you. Nodes send requests to the ID `lin-kv`, as they would to another node. It is *linearizable*: a read always returns the latest value.";

const TRANSACTION_RULES =
  'Each step (*micro-operation*) in `txn` is `["r", key, null]` or `["w", key, value]`, and keys and values are integers. Execute the steps in order. A key that nobody has written reads as `null`.';

const TASKS: Readonly<Record<string, Task>> = {
  "1": {
    goal: "A distributed system is a group of programs, called *nodes*, that work together by sending each other messages. This first system has a single node, n0. *Clients* (c1, c2 and so on) send it a string, and expect the same string back.",
    details: [],
    question: "Where in the request can you find the text that the client sent?",
    idea: "A node has a *handler* for each type of request: the code that receives the request and builds the reply. The `echo` handler only has to copy a field.",
    outline: [
      "Take the field `echo` from the body of the request.",
      "Reply with a body whose `type` is `echo_ok`, and whose field `echo` has that value.",
    ],
    summary:
      "A function that replies to a request is a *request handler*. Every challenge works like this: a node reacts to messages, and others can observe it only through the messages that it sends.",
  },
  "2": {
    goal: "Clients ask three nodes for IDs. An ID may be any JSON value, such as a number or a string, and no two may ever be equal. A node must reply even during a *partition*: a network failure that stops some nodes from reaching the others.",
    details: [
      "Each node is a separate copy of your program, with its own variables. Its first message, `init`, contains its node ID: n0, n1 or n2.",
    ],
    question:
      "Suppose that each node counts its requests, and two have both counted to 7. What does each node have that distinguishes it from the other?",
    idea: "Give each node its own set of IDs. If the sets do not overlap, the nodes never need to communicate.",
    outline: [
      "Keep a counter in the node, and increment it for each `generate` request. If handlers run in threads, increment and read it under one lock.",
      'Reply with a string that combines the node ID and the counter, such as `"n0-7"`.',
    ],
    summary:
      "One solution splits the IDs into disjoint ranges, one per node. That needs no *coordination*, so a partition cannot stop it. A node that restarted would count from 1 again, which is why production IDs also include something that changes with every start, such as the time.",
  },
  "3a": {
    goal: "Each `broadcast` request sends your node one integer value, in the field `message`. A `read` request asks for all the values received so far. The test ends with a pause and a final read.",
    details: [
      "The reply to `broadcast` *acknowledges* the value: it is a promise that later reads will return it. Each value is sent only once, and a read may list the values in any order.",
      `${TOPOLOGY} There is only one node for now, so just reply with \`topology_ok\`.`,
    ],
    question: "What should `read` return, and where does it get that from?",
    idea: "A node’s *state* is what it keeps between two requests. Record the value there before you acknowledge it.",
    outline: [
      "Keep a set of values outside the handlers.",
      "On `broadcast`, add `message` to the set, and reply with `broadcast_ok`.",
      "On `read`, reply with `read_ok`, and the set as a list in the field `messages`.",
      "On `topology`, reply with `topology_ok`.",
    ],
    summary:
      "The usual solution is a *grow-only set*. Adding a value twice changes nothing, so adding is *idempotent*, and the order does not matter either. The next parts depend on both properties.",
  },
  "3b": {
    goal: "Now there are five nodes. A client sends each value to only one of them. By the end of the test, all five must have every value.",
    details: [
      `Nodes share no memory, so a node knows only what reaches it in a message. ${OWN_MESSAGES}`,
      `${TOPOLOGY} Every node is reachable through these links, but you do not have to use them. In this part, no message is lost.`,
    ],
    question:
      "n0 sends a value to its neighbours, and they forward it to their neighbours, including n0. What should n0 do then?",
    idea: "Forward a value the first time that you receive it, and ignore it after that. Then every node forwards it exactly once.",
    outline: [
      "On `topology`, save the entry for this node’s ID, which lists its neighbours.",
      'When a value arrives that is not in the set yet, add it, and send it to each neighbour in a custom message, such as `{"type":"gossip","message":7}`.',
      "Handle `gossip` like `broadcast`, but do not reply to it.",
    ],
    summary:
      "One solution is *flooding*, the simplest kind of *gossip*: updates spread from node to node. The set does two jobs: it serves reads, and it detects duplicates, so that a value does not circulate forever. Each message is sent once, so this works only while none is lost.",
  },
  "3c": {
    goal: "Now the network has temporary partitions, and messages sent across a partition are lost. Every node must still receive every value eventually, and must serve reads from its own memory.",
    details: [
      "A node is not notified when a message is lost, or when a partition heals. Clients can always reach their node.",
      "A message between nodes can be a request too: if it has a `msg_id`, the receiver can reply to it. A request for which the sender awaits the reply is called an *RPC* (remote procedure call).",
    ],
    question:
      "To the sender, a lost message looks just like one that arrived. How could the sender find out that its message arrived?",
    idea: "Only a reply proves that a message arrived. A fixed number of retries is not enough, because the partition may outlast them. Retry until the receiver acknowledges the message.",
    outline: [
      'Forward each value in a custom message, such as `{"type":"gossip","message":7}`, and send that as an RPC. The receiver replies with `gossip_ok`, even if it already has the value.',
      "If no reply comes within a second, retry. Do not limit the retries.",
      "Retry in the background, with a task or a thread for each neighbour and value, so that retries never delay a reply.",
    ],
    summary:
      "One solution is to retry, for *at-least-once delivery*. An *acknowledgement* tells the sender when to stop. It can be lost too, so a value may arrive twice, which is harmless because adding it is idempotent. Another is *anti-entropy*: nodes periodically send each other all their values. Either way, nodes may disagree during a partition, but converge after it heals: this is *eventual consistency*.",
  },
  "3d": {
    goal: "Now there are 25 nodes, and each message takes 100 ms. Every node must still receive every value, even after a partition. But values must now spread quickly, and with few messages.",
    ...EFFICIENT_BROADCAST,
    question:
      "How many hops does a value need from one corner of the grid to the other? And how many of the messages deliver a value that the receiver does not have yet?",
    idea: "Each hop costs 100 ms, and each cycle in the topology delivers a value twice. If one node is the neighbour of all others, and they have no other neighbour, two hops are enough and there is no cycle.",
    outline: [
      "Ignore the suggested grid. Make the first node in `node_ids` (from `init`) the *hub*. That list is the same on every node.",
      "The hub’s neighbours are all other nodes. Every other node has only the hub as its neighbour.",
      "Forward a new value immediately to every neighbour except its sender. Keep the retries from 3c.",
    ],
    summary:
      "One solution replaces the grid with a *star*: two hops at most, and one message per node. The *topology* determines both latency and message count. A star has no redundancy: while the hub is unreachable, no value spreads. Another is a *full mesh*, in which the node that receives a value from a client sends it directly to all other nodes.",
  },
  "3e": {
    goal: "The same 25 nodes must now send fewer than 20 messages per client request, and reads count as requests, too. In return, values may take longer to arrive.",
    ...EFFICIENT_BROADCAST,
    question:
      "Clients send about 50 values a second. Does a message with ten values cost more than a message with one?",
    idea: "Do not send a value immediately. Collect values for a while, and then send them together. The longer you wait, the fewer messages you need, and the later the values arrive.",
    outline: [
      "Keep the hub from 3d. For each neighbour, keep a list of the values that you have yet to send it.",
      "Put a new value on those lists, instead of sending it.",
      "Every 300 ms, send each list that is not empty as one message, and start a new list. Retry that message until it is acknowledged, as before.",
    ],
    summary:
      "The usual solution is *batching*. However many values arrive, each neighbour gets at most one message per interval. The interval trades latency for cost, as it does in most databases and message queues.",
  },
  "4": {
    goal: "Clients add a `delta` to a counter on three nodes. Eventually, a read on any node must return the total. The nodes share a *key-value store*, `seq-kv`, in which they can keep the counter.",
    details: [
      "The test runs the store for you. Nodes send requests to the ID `seq-kv`, as they would to another node. It starts empty. Partitions separate nodes from each other, but never from the store.",
      "The store is only *sequentially consistent*: a read may return a *stale* value, which another node has since overwritten, and repeated reads may stay stale. But once a node changes any key, its later reads see the whole store as it was at that change, or newer. Writing the value that a key already has does not count as a change.",
      "A node should write each add to the store before it acknowledges that add. The test does not check that: it checks only the replies to clients.",
    ],
    service: "seq-kv",
    question:
      "Two nodes both read 10 from the store. One adds 1, and the other adds 2. What does each write, and what is left in the store? And if the store keeps returning 10 to a third node, what can that node do to see the newer value?",
    idea: "There are two problems. First, an add must not overwrite another. So let the store write only if the value is still the one that was read, and otherwise retry. Second, a read may be stale. But a node’s reads are at least as recent as its own last change to the store, so change another key before you read the total.",
    outline: [
      "Keep the total in the store, under the key `total`. If reading it returns error 20 (key does not exist), the total is still 0.",
      "On `add`, read the total. Then send a `cas` from that value to the value plus `delta`, with `create_if_not_exists`. If that returns error 22 (precondition failed), another add came first: read again and retry. Reply once the `cas` has succeeded.",
      'On `read`, first make the store catch up: set a second key, such as `sync`, to a value that has never been written before, such as the node ID plus a counter (`"n0-17"`). Writing the same value again changes nothing, and so does not help.',
      "After that write, read `total`, and reply with it.",
    ],
    summary:
      "A read followed by a write is two steps, and another node’s write between them is overwritten: a *lost update*. One solution is *compare-and-set*, with which the store checks and writes in one step, and the slower node retries: *optimistic concurrency control*. Another gives each node a key that only it writes, and adds the keys up: a *grow-only counter*.",
  },
  "5a": {
    goal: "Clients append messages to logs, each of which has a key. `send` appends a message and returns its position in the log, the *offset*. `poll` reads a log from an offset on. `commit_offsets` saves how far a log has been read.",
    details: ["There is only one node for now, so it can keep everything in memory.", ...LOG_RULES],
    question:
      "Which offset does `send` return for the first message of a log, and at which offset does `poll` return that message?",
    idea: "Keep each log in a list, and let a message’s index be its offset. `send` and `poll` must both follow that rule.",
    outline: [
      "Keep two maps: from a key to its list of messages, and from a key to its committed offset.",
      "On `send`, append `msg` to the key’s list, and reply with its index, which is the new length minus 1.",
      "On `poll`, reply for each key with the `[index, message]` pairs from the given offset on.",
      "On `commit_offsets`, store each offset, unless the stored one is higher. On `list_committed_offsets`, reply with the stored offsets of the given keys.",
    ],
    summary:
      "This is an *append-only log*, as in Kafka. Offsets put a log’s messages in one order that never changes, so a consumer needs to remember only a single number. On one node, that order comes for free.",
  },
  "5b": {
    goal: "Now there are two nodes. A client may append a message to a log on one node, and then poll it from the other, at the same offset. Both nodes can reach `lin-kv`, a store whose reads are never stale.",
    details: [...LOG_RULES, LIN_KV],
    service: "lin-kv",
    question:
      "Both nodes receive a `send` request for the same key at the same moment. Who decides which message comes first?",
    idea: "Keep each log in the store instead of in the node. Appending is then a read followed by a write, like `add` in challenge 4, and needs the same protection. Committed offsets belong in the store, too.",
    outline: [
      "Keep each log as a list in `lin-kv`, under `log/<key>`. If a read returns error 20 (key does not exist), the log is empty.",
      "On `send`, read the list. Then send a `cas` from that list to the list with `msg` appended, with `create_if_not_exists`. If that returns error 22 (precondition failed), read again and retry. The offset is the length of the list that you read.",
      "On `poll`, read each key’s list from the store, and reply as in 5a.",
      "Keep each committed offset in the store too, under `committed/<key>`. Update it with a `cas` in the same way, unless the stored offset is higher.",
    ],
    summary:
      "One solution lets a *linearizable* store order the messages: it behaves like a single copy, on which each operation takes effect at one instant. Of two concurrent appends, only one compare-and-set succeeds, so no offset is assigned twice. Every request then costs at least one round trip.",
  },
  "5c": {
    goal: "The same two nodes must provide the same guarantees. Aim for fewer messages than your 5b solution. Requests to the store and its replies count as messages.",
    details: [...LOG_RULES, `${LIN_KV} You need not use it. ${OWN_MESSAGES}`],
    service: "lin-kv",
    question: "Your 5a solution needed no messages at all to choose an offset. Why not?",
    idea: "The store’s only job is to decide the order in one place. One of the nodes can do that instead. It serves its own clients locally, and the other node forwards requests to it.",
    outline: [
      "Make the first node in `node_ids` (from `init`) the *leader*. That list is the same on every node.",
      "The leader keeps everything in memory, and handles all four requests as in 5a.",
      "The other node forwards each request to the leader as an RPC, and returns the fields of the leader’s reply to its client.",
    ],
    summary:
      "One solution makes one node the *leader*. It orders all messages in its own memory, so nothing conflicts and nothing is retried. But it is a *single point of failure*: a node that cannot reach the leader cannot serve requests. Replacing a leader safely is what consensus protocols such as Raft are for.",
  },
  "6a": {
    goal: 'A *transaction* is a list of reads and writes that belong together, such as `[["r", 1, null], ["w", 1, 6]]`: read key 1, then set it to 6. The reply contains the same list, with the value that was read in place of `null`.',
    details: [TRANSACTION_RULES, "There is only one node for now, so it can keep everything in memory."],
    question: "The very first transaction reads a key. What should the read return?",
    idea: "Reading a key that nobody has written is not an error. Its value is `null`.",
    outline: [
      "Keep a map from keys to values. If handlers run in threads, hold its lock for the whole transaction.",
      "Go through the steps in order. For `w`, store the value. For `r`, put the stored value, if there is one, in place of `null`.",
      "Reply with `txn_ok`, and all steps in the field `txn`.",
    ],
    summary:
      "This is a transactional key-value store. If the handler never awaits anything, transactions run one after another, which makes them *serializable*. With a second node, that no longer comes for free.",
  },
  "6b": {
    goal: "Now there are two nodes, and the network between them can be partitioned. Each node must reply to every request, even when it cannot reach the other: the system is *totally available*. Each write must still reach the other node in the end.",
    details: [TRANSACTION_RULES, OWN_MESSAGES],
    question:
      "Suppose that a node sends each write to the other node, and waits for the reply. What happens to the client’s request during a partition?",
    idea: "Reply from the node’s local copy, and replicate writes in the background. The other node lags briefly, which this part allows.",
    outline: [
      "Execute each transaction on the node’s own map, as in 6a.",
      'Send each write to the other node in a custom message, such as `{"type":"replicate","key":1,"value":6}`, as an RPC. Reply to the client without waiting for the other node.',
      "A partition may lose that message. So retry it in the background, every second, until it is acknowledged, as in 3c.",
      "On `replicate`, store the value, and reply with `replicate_ok`.",
    ],
    summary:
      "The usual solution is *asynchronous replication*. During a partition, a node can be available or consistent, but not both: that is the *CAP theorem*. The challenge asks only for *read uncommitted*, a very weak model. Even with retries, replicas can diverge permanently if they apply two writes in different orders. A rule such as *last write wins* prevents that.",
  },
  "6c": {
    goal: "If a transaction writes a key twice, other transactions must never read the first value. The official test checks this as part of *read committed*. Ideally, a transaction’s writes also become visible all at once, which is called *atomic visibility*.",
    details: [
      TRANSACTION_RULES,
      "There are still two nodes, and the network between them can still be partitioned.",
    ],
    question:
      "Suppose that each write goes to the other node in a separate message, and a transaction writes twice. What can happen between the two arrivals?",
    idea: "Collect a transaction’s writes, and send them when it finishes. One message arrives whole or not at all, and its receiver can apply all the writes before it handles another request.",
    outline: [
      "Execute each transaction without interruption, and collect its writes in a list.",
      "Afterwards, send the whole list to the other node in one `replicate` message, and retry it as in 6b. Reply to the client without waiting for the other node.",
      "On `replicate`, store all of the writes, in order and without interruption. Then reply with `replicate_ok`.",
    ],
    summary:
      "One solution replicates each transaction’s *write set* as a unit. That rules out *intermediate reads* and *fractured reads*, and still needs no waiting. It is not serializable: two nodes can each overwrite a value without seeing the other’s write. Preventing that needs coordination, and so costs availability.",
  },
};

/** Shown after the summary of the last part. */
export const COURSE_ENDING = {
  text: "No challenge asks nodes to agree on one order of operations while some of them fail. That problem is *consensus*. The algorithm *Raft* solves it, and is a good thing to learn next.",
  /** The page about Raft, as a path in the repository. */
  guide: "docs/guides/replicated-system.md",
} as const;

/** @throws {Error} if there is no such official part */
export function getTask(id: string): Task {
  const task = TASKS[id];
  if (task === undefined) throw new Error(`challenge ${id} has no task`);
  return task;
}
