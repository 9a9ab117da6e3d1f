// Holds since release a22059f72.
/** Uses the types of `runNode` and its options, and workloads whose values are any JSON. */
import {
  broadcast,
  type Json,
  type KafkaEntry,
  kafka,
  type Node,
  type Options,
  type RequestOf,
  type ValuesOf,
} from "@gossip-glomers/protocol";
import { type Program, type ProgramInfo, readOptions, runNode } from "@gossip-glomers/protocol/stdio";

function server(node: Node): void {
  const seen: unknown[] = ["text"];
  const entries: KafkaEntry[] = [[0, { nested: [null] }]];
  node.on(broadcast.broadcast, ({ message }) => seen.push(message satisfies Json));
  node.on(kafka.poll, () => ({ msgs: { k: entries } }));
}

export const request: RequestOf<typeof broadcast.broadcast> = { message: { any: ["json"] } };

const info: ProgramInfo = { name: "node", version: "1.0.0", description: "A node." };
const options = { rounds: { type: "number", default: 1, description: "How many rounds." } } as const;

runNode(server, info);
runNode((node, { rounds }) => node.log.info(rounds.toFixed()), { ...info, options });
runNode<typeof options>(server, { ...info, options });
readOptions(options, new Map(), process.env).rounds.toFixed();

export function start<O extends Options>(
  setup: (node: Node, values: ValuesOf<O>) => void,
  program: Program<O>,
): string {
  runNode(setup, program);
  return program.name.toUpperCase() + program.version.trim() + program.description.trim();
}

export function startAndName(...args: Parameters<typeof runNode>): string {
  runNode(...args);
  return args[1].name;
}

export const passOn: typeof runNode = (setup, program) => runNode(setup, program);
