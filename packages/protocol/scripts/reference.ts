/** `docs/messages.md`: every message, for people who write nodes in any language. */
import { errorDefinition, errorRegistry } from "../src/error/registry.ts";
import { envelope } from "../src/schema/envelope.ts";
import { error } from "../src/schema/error.ts";
import { integer, type JsonSchema, string } from "../src/schema/json-schema.ts";
import { type Protocol, type Rpc, replySchema, replyType, requestSchema } from "../src/schema/rpc.ts";
import { describeType } from "./describe-type.ts";

const commonKeys = {
  type: string("The type of the message."),
  msg_id: integer(
    "Identifies the message, and is unique per sender. A request without a `msg_id` expects no reply. Replies can omit it.",
  ),
  in_reply_to: integer("Required in replies: the `msg_id` of the request."),
};

const INTRODUCTION = [
  "A *node* is a program, in any language, that reads messages from stdin and writes messages to stdout, one JSON object per line. A tester starts several copies of it, and acts as the clients and the network. You can use either Maelstrom, which defined these messages, or `glomers`. Maelstrom silently discards some invalid messages, but `glomers` reports them.",
  "Your node does this:",
  [
    "1. It replies to [`init`](#init), a message that contains the node's own name and the names of all nodes.",
    "2. It replies to each client request. To build a reply, swap `src` and `dest` in the [envelope](#envelope), and set `in_reply_to` in the [body](#bodies) to the request's `msg_id`.",
    "3. At any time after `init`, it may send messages to [other nodes](#between-nodes) and to [services](#services).",
  ].join("\n"),
  "Flush stdout after each message, and write nothing else there. Log to stderr. A project created by `glomers new` includes a library that answers `init` and writes the envelopes, so you write only the bodies.",
  "Which requests the clients send depends on the *workload*, the problem that the nodes must solve. Each Gossip Glomers challenge uses one workload:",
  [
    "| challenge | workload | suggested service |",
    "| --- | --- | --- |",
    "| 1 | [`echo`](#echo) | |",
    "| 2 | [`unique-ids`](#unique-ids) | |",
    "| 3 | [`broadcast`](#broadcast) | |",
    "| 4 | [`g-counter`](#g-counter) | [`seq-kv`](#kv) |",
    "| 5 | [`kafka`](#kafka) | [`lin-kv`](#kv) |",
    "| 6 | [`txn-rw-register`](#txn-rw-register) | |",
  ].join("\n"),
  "To look up a workload or service in the terminal, run `glomers workloads NAME`.",
];

const BETWEEN_NODES = [
  'You design the messages between your nodes yourself. Put the other node\'s name in `dest`, and give the body any `type` and any keys, as in `{"type":"gossip","values":[1,8]}`. If you want a reply, add a `msg_id`, and let the other node answer as it would a client.',
  "The network may delay these messages. During a *partition*, it drops the messages between certain nodes, without telling the sender. Nodes start in parallel, so another node's message can even arrive before your node's `init`.",
];

const SERVICES = [
  "A *service*, such as a key-value store, is run by the tester, and all nodes share it. Here your node is the client: it sends a request with a `msg_id` and with the service's name as `dest`. The reply arrives on stdin, among the node's other messages:",
  [
    "```json",
    '{"src":"n0","dest":"seq-kv","body":{"type":"read","msg_id":7,"key":"a"}}',
    '{"src":"seq-kv","dest":"n0","body":{"type":"read_ok","in_reply_to":7,"value":5}}',
    "```",
  ].join("\n"),
  "Partitions do not affect services. Services do not reply to unknown types of requests.",
];

const SCHEMAS = [
  "To validate messages or to generate types, use the JSON Schemas (draft-07) in the package `@gossip-glomers/protocol`. Each workload and service has a file named after its section on this page, such as `schema/echo.json` or `schema/kv.json`. There are also `schema/envelope.json`, `schema/init.json` and `schema/error.json`.",
  "The schema of a workload or service accepts all of its message bodies. To validate a single type, use its schema in `#/definitions`.",
];

export function renderReference(catalogue: readonly Protocol[]): string {
  const renderKind = (kind: Protocol["kind"]): readonly string[] =>
    catalogue.filter((protocol) => protocol.kind === kind).flatMap(renderProtocol);
  return `${[
    "<!-- Generated from src/schema by `pnpm run reference`. Do not edit. -->",
    "# Messages",
    ...INTRODUCTION,
    "## Envelope",
    envelope.description ?? "",
    ...renderObject(envelope),
    "## Bodies",
    "These keys are common to all bodies. The tables below omit them.",
    renderTable(Object.keys(commonKeys), { properties: commonKeys, required: ["type"] }),
    "A reply's `type` is the request's `type` followed by `_ok`, such as `echo_ok`. A node can also reply to any request with an [error](#errors).",
    "**Requests can contain additional keys**, which nodes should ignore. **Replies cannot**: Maelstrom discards a reply with an unknown key, as if the node had not replied.",
    'In the tables, “any” means any JSON value, and “object of integer” means an object whose values are integers, such as `{"a":1}`. Where a list may be null, Maelstrom treats null as an empty list.',
    "Clients wait 5 s for a reply, and 10 s for `init_ok`. In the workload `lin-kv`, they wait for ten times the network's latency, but at least 1 s. Do not reply after this timeout, because a late reply makes Maelstrom stop reading the node's output.",
    ...renderKind("setup"),
    "## Errors",
    ...renderErrors(),
    "## Between nodes",
    ...BETWEEN_NODES,
    "## Workloads",
    "These are the requests that clients send to your node. Clients are named `c0`, `c1`, …. The examples show only the bodies. A request is *acknowledged* once a node has sent its `_ok` reply. A *final read* is one that a client makes at the end of the test, after the nodes have had time to catch up.",
    ...renderKind("workload"),
    "## Services",
    ...SERVICES,
    ...renderKind("service"),
    "## JSON Schemas",
    ...SCHEMAS,
  ].join("\n\n")}\n`;
}

function renderProtocol(protocol: Protocol): readonly string[] {
  return [
    `${protocol.kind === "setup" ? "##" : "###"} ${protocol.name}`,
    protocol.description,
    ...Object.entries(protocol.guarantees).map(([name, text]) => `**Guarantee of \`${name}\`:** ${text}`),
    ...protocol.rpcs.flatMap((rpc) => renderRpc(rpc, protocol.rpcs.length > 1)),
  ];
}

function renderRpc(rpc: Rpc, withHeading: boolean): readonly string[] {
  const openReply = rpc.replyIsOpen ? ", which can contain additional keys" : "";
  return [
    ...(withHeading ? [`#### ${rpc.type}`] : []),
    rpc.description,
    ...renderObject(requestSchema(rpc)),
    `The reply, \`${replyType(rpc)}\`${openReply}:`,
    ...renderObject(replySchema(rpc)),
    ...(rpc.errors === undefined ? [] : [`Specific errors: ${rpc.errors.map(errorLink).join(", ")}.`]),
  ];
}

function renderErrors(): readonly string[] {
  return [
    error.description ?? "",
    ...renderObject(error),
    "A **definite** error means that the operation did not happen and never will. Every other error is **indefinite**, which means that the outcome is unknown. Use an indefinite error whenever the operation may have happened.",
    [
      "| code | name | definite | meaning |",
      "| ---: | --- | --- | --- |",
      ...errorRegistry.map(
        ({ code, name, definite, description }) =>
          `| ${code} | ${name} | ${definite ? "yes" : "no"} | ${description} |`,
      ),
      "| other | unknown | no | Custom codes start at 1000. |",
    ].join("\n"),
    "Errors can contain additional keys.",
  ];
}

function errorLink({ code }: { readonly code: number }): string {
  return `${code} (${errorDefinition(code).name})`;
}

/** Renders an object's examples, then a table of its keys, except those common to all bodies. */
function renderObject(schema: JsonSchema): readonly string[] {
  const examples = new Set((schema.examples ?? []).map((example) => JSON.stringify(example)));
  const keys = Object.keys(schema.properties ?? {}).filter((key) => !Object.hasOwn(commonKeys, key));
  return [
    ["```json", ...examples, "```"].join("\n"),
    ...(keys.length === 0 ? [] : [renderTable(keys, schema)]),
  ];
}

function renderTable(keys: readonly string[], schema: JsonSchema): string {
  const rows = keys.map((key) => {
    const property = schema.properties?.[key] ?? {};
    const optional = schema.required?.includes(key) ? "" : ", optional";
    return `| \`${key}\` | ${describeType(property)}${optional} | ${property.description ?? ""} |`;
  });
  return ["| key | type | meaning |", "| --- | --- | --- |", ...rows].join("\n");
}
