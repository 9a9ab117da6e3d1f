/**
 * What each official part asks of a learner, its hints, and what it teaches. The terminal and the playground both show
 * these texts, so they name no language and no library. Limits are in `challenges.ts`, and example messages in the
 * protocol's reference.
 *
 * The texts have two marks: `code`, and a *term* where it is defined.
 */
import type { ServiceName } from "@gossip-glomers/protocol";

export interface Task {
  /** The task in one short paragraph, for a reader who has solved the part before. */
  readonly goal: string;
  /** Paragraphs with the other facts that a solution needs. */
  readonly details: readonly string[];
  /** The key-value store that the part introduces or needs. */
  readonly service?: ServiceName;
  /** What a pass requires, apart from the challenge's limits. */
  readonly conditions: readonly string[];
  /** The first hint directs attention to the difficulty, without naming the remedy. */
  readonly question: string;
  /** The second hint is the technique. */
  readonly idea: string;
  /** The last hint gives the steps of a solution. The playground shows edits of its starter code instead. */
  readonly outline: readonly string[];
  /**
   * Follows a pass. It names the usual solution in the field's terms, why it works, and what it costs. Any node that
   * passes gets it, so it must not claim that the learner wrote that solution.
   */
  readonly summary: string;
}

const TOPOLOGY =
  "Before the first number, each node gets `topology`, which suggests a few *neighbours* for every node.";

const OWN_MESSAGES =
  "A node can send any other node a message, with a type and fields that you choose. `init` has told it the names of all nodes.";

const EVERY_NUMBER_ARRIVES =
  "After a pause at the end of the run, a read on any node returns every acknowledged number, and none that no client has sent. Earlier reads may miss some.";

const OWN_NUMBERS =
  "A node answers from its own memory, and does not use the key-value stores that the test offers for later challenges.";

const EFFICIENT_BROADCAST: Pick<Task, "details" | "conditions"> = {
  details: [
    "`topology` suggests a grid of five by five, but you may ignore it: any node can send to any other.",
    "An *operation* is a client’s request, and about half of them are reads. Every message between two nodes counts, including replies. A number’s *latency* is how long it takes to reach all nodes. The test measures it from the reply to `broadcast` until the last read, on any node, that still lacks the number.",
  ],
  conditions: [
    EVERY_NUMBER_ARRIVES,
    OWN_NUMBERS,
    "Both also hold in runs with a partition. The limits apply only to the run without one.",
  ],
};

const LOG_RULES = [
  "Within a log, a later message gets a higher offset. Offsets may have gaps. `poll` gives a starting offset for each key, and gets `[offset, message]` pairs in order, from that offset on. The reply may end early, and may leave out a key without messages.",
  "To *commit* an offset is to record that a client has processed the log up to there. `list_committed_offsets` returns that record for each key that has one.",
];

const LOG_CONDITIONS = [
  "No two messages of a log get the same offset, and every reply shows the same message at an offset.",
  "A poll skips no message, and in the end every node serves every acknowledged one.",
  "A node lists an offset for each key whose commit it has acknowledged.",
];

const LIN_KV =
  "`lin-kv` is a *key-value store* that the test runs for you. Nodes send it requests by that name, as they would to another node. It is *linearizable*: a read always returns the latest value.";

const TRANSACTION_RULES =
  'Each step of `txn` is `["r", key, null]` or `["w", key, value]`, and keys and values are integers. Execute the steps in order. A key that nobody has written reads as `null`.';

const REPLICAS_MAY_DIFFER =
  "If a partition loses a write, or both nodes write a key at once, they may end with different values. That passes, with a warning.";

const ALWAYS_AVAILABLE =
  "Every transaction succeeds, even during a partition, and without the help of a key-value store.";

const WRITES_ARRIVE =
  "While the network is whole, a write on one node can soon be read on the other, also if it overwrites a value.";

const TASKS: Readonly<Record<string, Task>> = {
  "1": {
    goal: "A distributed system is a group of programs, called *nodes*, that work together by sending each other messages. This first system has a single node, n0. *Clients* (c1, c2 and so on) send it a text, and expect the same text back.",
    details: [],
    conditions: ["Each `echo` request gets an `echo_ok` reply with the same text."],
    question: "Where in the request can you find the text that the client sent?",
    idea: "A node has a *handler* for each type of request: the code that gets the request, and makes the reply. This one only has to copy a field.",
    outline: [
      "Take the field `echo` from the body of the request.",
      "Reply with a body whose `type` is `echo_ok`, and whose field `echo` has that value.",
    ],
    summary:
      "A function that answers a message is a *request handler*. Every challenge works like this: a node reacts to messages, and all that anyone can know about it is what it sends.",
  },
  "2": {
    goal: "Clients ask three nodes for ids. An id may be any JSON value, such as a number or a string, and no two may ever be equal. A node must answer even while the network cuts it off from the others. Such a cut is called a *partition*.",
    details: [
      "Each node is a separate copy of your program, with its own variables. Its first message, `init`, tells it its name: n0, n1 or n2.",
    ],
    conditions: [
      "No id is given out twice, whether by one node or by two.",
      "Every request succeeds, even during a partition.",
    ],
    question:
      "Suppose that each node counts its requests, and two have both counted to 7. What do they know that is different?",
    idea: "Give each node a set of ids of its own. If the sets do not overlap, the nodes never have to ask each other.",
    outline: [
      "Keep a counter in the node, and increase it for each `generate`. If handlers run in threads, increase and read it under one lock.",
      'Reply with a string of the node’s name and the counter, such as `"n0-7"`.',
    ],
    summary:
      "One solution splits the ids into disjoint ranges, one per node. That needs no *coordination*, so a partition cannot stop it. A node that restarted would count from 1 again, which is why real ids also hold something that changes with every start, such as the time.",
  },
  "3a": {
    goal: "Clients give your node numbers with `broadcast`, one at a time, in the field `message`. With `read`, they ask for all the numbers so far, the last time after a pause at the end of the run.",
    details: [
      "The reply to `broadcast` *acknowledges* the number: it is a promise that later reads will show it. Each number is sent only once, and a read may list the numbers in any order.",
      `${TOPOLOGY} There is only one node for now, so just reply to it.`,
    ],
    conditions: ["The last read returns every acknowledged number, and none that no client has sent."],
    question: "What should `read` return, and where does it get that from?",
    idea: "A node’s *state* is what it keeps between two requests. Record the number there before you acknowledge it.",
    outline: [
      "Keep a set of numbers outside the handlers.",
      "On `broadcast`, add `message` to the set, and reply with `broadcast_ok`.",
      "On `read`, reply with `read_ok`, and the set as a list in the field `messages`.",
      "On `topology`, reply with `topology_ok`.",
    ],
    summary:
      "The usual solution is a *grow-only set*. Adding a number twice changes nothing, so adding is *idempotent*, and the order does not matter either. The next parts depend on both properties.",
  },
  "3b": {
    goal: "Now there are five nodes. A client gives each number to only one of them. By the end, all five must have it.",
    details: [
      `Nodes share no memory, so a node knows only what reaches it in a message. ${OWN_MESSAGES}`,
      `${TOPOLOGY} Through them, a node can reach all others. You may use them or not. In this part, no message is lost.`,
    ],
    conditions: [EVERY_NUMBER_ARRIVES],
    question: "n0 tells its neighbours, and they tell theirs, including n0. What should n0 do then?",
    idea: "Pass a number on the first time that you see it, and ignore it after that. Then every node passes it on exactly once.",
    outline: [
      "On `topology`, keep the list that stands under this node’s own name. Those are its neighbours.",
      'When a number arrives that is not in the set yet, add it, and send it to each neighbour in a message of your own, such as `{"type":"gossip","message":7}`.',
      "Handle `gossip` like `broadcast`, but do not reply to it.",
    ],
    summary:
      "One solution is *flooding*, the simplest kind of *gossip*: news spreads from node to node. The set does two jobs: it answers reads, and it detects duplicates, without which a number would circle forever. Each message is sent once, so this works only while none is lost.",
  },
  "3c": {
    goal: "For a while, some nodes are cut off from the rest, and messages across this partition are lost. Every node must still get every number in the end, and must answer reads from its own memory.",
    details: [
      "The network never tells a sender that a message was lost, or when a partition ends. Clients can always reach their node.",
      "A message between nodes can be a request too: if it has a `msg_id`, the receiver can reply to it. A request for which the sender awaits the reply is called an *RPC* (remote procedure call).",
    ],
    conditions: [EVERY_NUMBER_ARRIVES, OWN_NUMBERS],
    question:
      "To the sender, a lost message looks just like one that arrived. What would have to happen for it to know the difference?",
    idea: "Only a reply proves that a message arrived. Sending it a few more times does not, because the partition may last longer. So send it again and again, until the receiver acknowledges it.",
    outline: [
      'Pass a number on in a message of your own, such as `{"type":"gossip","message":7}`, and send that as an RPC. The receiver replies with `gossip_ok`, even if it already has the number.',
      "If no reply comes within a second, send it again. Never give up.",
      "Do that in the background, with a task or a thread for each neighbour and number, so that no reply has to wait for it.",
    ],
    summary:
      "One solution is to retry, for *at-least-once delivery*. An *acknowledgement* tells the sender when to stop. It can be lost too, so a number may arrive twice, which is harmless because adding it is idempotent. Another is *anti-entropy*: nodes send each other all that they have, again and again. Either way, nodes may disagree during a partition, but agree after it: this is *eventual consistency*.",
  },
  "3d": {
    goal: "Now there are 25 nodes, and each message takes 100 ms. Every node must still get every number, even after a partition. But numbers must now spread quickly, and with few messages.",
    ...EFFICIENT_BROADCAST,
    question:
      "How many hops does a number need from one corner of the grid to the other? And how many of the messages tell a node something new?",
    idea: "Each hop costs 100 ms, and each cycle in the topology delivers a number twice. If one node is the neighbour of all others, and they have no other neighbour, two hops are enough and there is no cycle.",
    outline: [
      "Ignore the suggested grid. Call the first node in the list of `init` the *hub*: that list is the same on every node.",
      "The hub’s neighbours are all other nodes. Every other node has only the hub as its neighbour.",
      "Pass a new number on to all neighbours at once, except the one that it came from. Keep the retries of 3c.",
    ],
    summary:
      "One solution replaces the grid with a *star*: two hops at most, and one message per node. The *topology* decides both delay and cost. The price is redundancy: while the hub is cut off, no number spreads. Another is a *full mesh*, in which the node that gets a number from a client tells all others itself.",
  },
  "3e": {
    goal: "The same 25 nodes must now get by with fewer than 20 messages per client request, and reads count as requests, too. In return, numbers may take longer to arrive.",
    ...EFFICIENT_BROADCAST,
    question:
      "Clients send about 50 numbers a second. Does a message with ten numbers count more than a message with one?",
    idea: "Do not send a number immediately. Collect numbers for a while, and then send them together. The longer you wait, the fewer messages you need, and the later they arrive.",
    outline: [
      "Keep the hub of 3d. For each neighbour, keep a list of the numbers that you have yet to send it.",
      "Put a new number on those lists, instead of sending it.",
      "Every 300 ms, send each list that is not empty as one message, and start a new list. Retry that message until it is acknowledged, as before.",
    ],
    summary:
      "The usual solution is *batching*. However many numbers arrive, each neighbour gets at most one message per interval. The interval trades latency for cost, as it does in most databases and message queues.",
  },
  "4": {
    goal: "Clients add a `delta` to a counter on three nodes. In the end, all must know the total. The nodes share a *key-value store*, `seq-kv`, in which they can keep the counter.",
    details: [
      "The test runs the store for you. Nodes send requests to the name `seq-kv`, as they would to another node. It starts empty. Partitions cut nodes off from each other, but never from the store.",
      "The store is only *sequentially consistent*: it may answer a node’s read with a *stale* value, which another node has since replaced, and it may go on doing so. But a node never sees a state from before its own last change to the store, whichever key it changed. Writing the value that a key already has is no change.",
      "A node should write each add to the store before it acknowledges that add. The test does not check that: it checks only the replies to clients.",
    ],
    service: "seq-kv",
    conditions: [
      "After a pause at the end of the run, a read on any node returns the sum of all acknowledged adds. Earlier reads may miss some.",
      "No add is counted twice.",
    ],
    question:
      "Two nodes both read 10 from the store. One adds 1, and the other adds 2. What does each write, and what is left in the store? And if the store keeps answering a third node with 10, what can that node do to see the newer value?",
    idea: "There are two problems. First, an add must not overwrite another. So let the store write only if the value is still the one that was read, and otherwise start over. Second, a read may be stale. But a node never sees a state from before its own last change, so change something else in the store before you read the total.",
    outline: [
      "Keep the total in the store, under the key `total`. If a read of it fails with error 20, the total is still 0.",
      "On `add`, read the total. Then send a `cas` from that value to the value plus `delta`, with `create_if_not_exists`. If that fails with error 22, another add came first: read again, and repeat. Reply once the `cas` has succeeded.",
      'On `read`, first make the store catch up: write to a second key, such as `sync`, a value that has never been written before, such as the node’s name with a count (`"n0-17"`). Writing the same value again changes nothing, and so does not help.',
      "After that write, read `total`, and reply with it.",
    ],
    summary:
      "A read followed by a write is two steps, and another node’s write between them is overwritten: a *lost update*. One solution is *compare-and-set*, with which the store checks and writes in one step, and the slower node retries: *optimistic concurrency control*. Another gives each node a key that only it writes, and adds the keys up: a *grow-only counter*.",
  },
  "5a": {
    goal: "Clients append messages to logs, each of which has a key. `send` appends a message and returns its position in the log, the *offset*. `poll` reads a log from an offset on. `commit_offsets` saves how far a client has read.",
    details: ["There is only one node for now, so it can keep everything in memory.", ...LOG_RULES],
    conditions: LOG_CONDITIONS,
    question:
      "Which offset does `send` return for the first message of a log, and at which offset does `poll` show it?",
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
    goal: "Now there are two nodes. A message may be sent to one node and read from the other, at the same offset. Both nodes can reach `lin-kv`, a store whose answers are never out of date.",
    details: [...LOG_RULES, LIN_KV],
    service: "lin-kv",
    conditions: LOG_CONDITIONS,
    question:
      "Both nodes get a `send` for the same key at the same moment. Who decides which message comes first?",
    idea: "Keep each log in the store instead of in the node. Appending is then a read followed by a write, like the add of challenge 4, and needs the same protection. Committed offsets belong in the store, too.",
    outline: [
      "Keep each log as a list in `lin-kv`, under `log/` and its key. If a read fails with error 20, the log is empty.",
      "On `send`, read the list. Then send a `cas` from that list to the list with `msg` appended, with `create_if_not_exists`. If that fails with error 22, read again, and repeat. The offset is the length of the list that you read.",
      "On `poll`, read each key’s list from the store, and reply as in 5a.",
      "Keep each committed offset in the store too, under `committed/` and its key.",
    ],
    summary:
      "One solution lets a *linearizable* store order the messages: it behaves like a single copy, on which each operation takes effect at one instant. Of two concurrent appends, only one compare-and-set succeeds, so no offset is given out twice. Every request then costs at least one round trip.",
  },
  "5c": {
    goal: "The same two nodes must keep the same promises, but with fewer messages than your node of 5b needs. Requests to the store and its replies count as messages.",
    details: [...LOG_RULES, `${LIN_KV} You need not use it. ${OWN_MESSAGES}`],
    service: "lin-kv",
    conditions: LOG_CONDITIONS,
    question: "The node of 5a needed no messages at all to choose an offset. Why not?",
    idea: "The store is only a single place that decides the order. One of the nodes can be that place. It answers its own clients without any message, and the other node forwards requests to it.",
    outline: [
      "Call the first node in the list of `init` the *leader*: that list is the same on every node.",
      "The leader keeps everything in memory, and handles all four requests as in 5a.",
      "The other node sends each request on to the leader, as a request of its own, and gives the fields of the leader’s reply to its client.",
    ],
    summary:
      "One solution makes one node the *leader*. It orders all messages in its own memory, so nothing conflicts and nothing is retried. But it is a *single point of failure*: a node that cannot reach it cannot answer. Replacing a leader safely is what consensus protocols such as Raft are for.",
  },
  "6a": {
    goal: 'A *transaction* is a list of reads and writes that belong together, such as `[["r", 1, null], ["w", 1, 6]]`: read key 1, then write 6 to it. The answer is the same list, with the value that was read in place of `null`.',
    details: [TRANSACTION_RULES, "There is only one node for now, so it can keep everything in memory."],
    conditions: [
      "Every transaction succeeds.",
      "A read shows its own transaction’s earlier write to that key, and never a value that nobody wrote.",
    ],
    question: "The very first transaction reads a key. What should it get?",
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
    goal: "Now there are two nodes, and the network between them breaks. Each node must answer every request, even when it cannot reach the other: the system is *totally available*. While the network is whole, each write must reach the other node.",
    details: [TRANSACTION_RULES, OWN_MESSAGES, REPLICAS_MAY_DIFFER],
    conditions: [
      ALWAYS_AVAILABLE,
      WRITES_ARRIVE,
      "The transactions are *read uncommitted*: a read may show an old value, or one of an unfinished transaction. But if two transactions write the same keys, the same one must come last on all of those keys.",
    ],
    question:
      "Suppose that a node tells the other of each write, and waits for the reply. What does its client get during the partition?",
    idea: "Answer from the node’s own copy, and tell the other node in the background. The other node is then behind for a moment, and this part allows that.",
    outline: [
      "Execute each transaction on the node’s own map, as in 6a.",
      'Send each write to the other node in a message of your own, such as `{"type":"replicate","key":1,"value":6}`. Reply to the client without waiting for the other node.',
      "On `replicate`, store the value.",
    ],
    summary:
      "The usual solution is *asynchronous replication*. During a partition, a node can answer or be up to date, but not both: that is the *CAP theorem*. The challenge asks only for *read uncommitted*, a very weak model. Copies can differ for good if a write is lost or two writes cross. Resending, and a rule such as *last write wins*, prevent that.",
  },
  "6c": {
    goal: "Nobody may see a value that its transaction went on to replace. That is called *read committed*, and is what the official run checks. Better still, nobody sees only some of a transaction’s writes, which is called *atomic visibility*.",
    details: [
      TRANSACTION_RULES,
      "There are still two nodes, and the network between them still breaks.",
      REPLICAS_MAY_DIFFER,
    ],
    conditions: [
      ALWAYS_AVAILABLE,
      WRITES_ARRIVE,
      "If a transaction writes a key twice, no other transaction reads the first value. Nobody reads a write of a transaction that failed, and no two transactions each read a write of the other.",
    ],
    question:
      "Suppose that each write goes to the other node in a message of its own, and a transaction writes twice. What can happen between the two arrivals?",
    idea: "Collect a transaction’s writes, and send them when it is over. One message arrives whole or not at all, and its receiver can apply all the writes before it answers anyone.",
    outline: [
      "Execute each transaction without interruption, and collect its writes in a list.",
      "Afterwards, send the whole list to the other node in one `replicate` message. Reply to the client without waiting for the other node.",
      "On `replicate`, store all of the writes, in order and without interruption.",
    ],
    summary:
      "One solution replicates each transaction’s *write set* as a unit. That rules out *intermediate reads* and *fractured reads*, and still needs no waiting. It is not serializable: two nodes can each overwrite a value without seeing the other’s write. Preventing that needs coordination, and so costs availability.",
  },
};

/** Follows the summary of the last part. */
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
