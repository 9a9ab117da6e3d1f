/**
 * `glomers workloads`: lists the names that `-w` accepts. Given a workload or service, prints its JSON
 * messages. Given an example, prints its source.
 */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { exampleNames, findWorkload, OptionError, workloadNames } from "@gossip-glomers/engine";
import {
  type FieldReference,
  formatExamples,
  type Reference,
  type RpcReference,
  serviceReferences,
  workloadReferences,
} from "@gossip-glomers/protocol/internal/reference";
import { wrapText } from "@gossip-glomers/report/terminal";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { defineCommand } from "../terminal/command.ts";
import { exitCode } from "../terminal/exit-code.ts";

const SERVICES: ReadonlyMap<string, Reference> = new Map(Object.entries(serviceReferences));
const WORKLOADS: ReadonlyMap<string, Reference> = new Map(Object.entries(workloadReferences));

export const workloads = defineCommand({
  description:
    "Lists the workloads that -w accepts by name, and the services that nodes can call. Given one of them, prints its " +
    "requests, replies, errors and guarantee. Given the name of an example, prints its source, from which you can " +
    "start a workload for your own protocol.",
  operands: [["[name]", `a workload, a service, or an example (${exampleNames.join(", ")})`]],
  options: {},
  help: `Examples:
  glomers workloads seq-kv                  show a service's messages
  glomers workloads kafka                   show a workload's messages
  glomers workloads mutex > lock.ts         start from an example
  glomers test -w ./lock.ts --bin ./node    and test your node with it`,
  read({ operands: [name = null] }) {
    if (name === null || SERVICES.has(name) || WORKLOADS.has(name) || exampleNames.includes(name)) {
      return { name };
    }
    throw new OptionError(
      `There is no workload, service or example ${name}. The workloads are ${workloadNames.join(", ")}. ` +
        `The services are ${[...SERVICES.keys()].join(", ")}. The examples are ${exampleNames.join(", ")}`,
    );
  },
  run({ name }, { output, installDirectory }) {
    if (name === null) output.print(listWorkloads());
    else if (exampleNames.includes(name)) output.print(readExample(name, installDirectory));
    else output.print(renderReference(name, output.columns));
    return exitCode.valid;
  },
});

function listWorkloads(): string {
  const width = Math.max(...[...workloadNames, ...exampleNames].map((name) => name.length));
  const formatRow = (name: string, operations: readonly string[]): string =>
    `  ${name.padEnd(width)}  ${operations.join(", ")}`;
  const describe = (name: string): string => formatRow(name, findWorkload(name)?.functions ?? []);
  const describeRequests = ([name, { rpcs }]: readonly [string, Reference]): string => {
    const types = rpcs.map(({ type }) => type);
    return formatRow(name, types);
  };
  return [
    "Maelstrom's workloads, and the requests that a node receives:",
    ...[...WORKLOADS].map(describeRequests),
    "",
    "Services, which nodes can call:",
    ...[...SERVICES].map(describeRequests),
    "",
    "Examples:",
    ...exampleNames.map(describe),
    "",
    "To see the JSON of a workload or service:",
    `  ${getCliName()} workloads seq-kv`,
    "",
    "-w also takes a file. To start one from an example:",
    `  ${getCliName()} workloads mutex > lock.ts`,
  ].join("\n");
}

function readExample(name: string, installDirectory: string): string {
  return readFileSync(join(installDirectory, "workload/examples", `${name}.ts`), "utf8").trimEnd();
}

/** Text is wrapped. JSON is not, so that it can be copied. */
function renderReference(name: string, columns: number): string {
  const service = SERVICES.get(name);
  const workload = WORKLOADS.get(name);
  const reference = service ?? workload;
  const request = reference?.rpcs[0]?.examples[0]?.request;
  if (reference === undefined || request === undefined) throw new Error(`${name} has no reference`);

  const isService = service !== undefined;
  const introduction = isService
    ? `${name} is a service. A node sends it a request, and later reads the reply from stdin, with the request's msg_id as in_reply_to. A request of an unknown type gets no reply.`
    : `${name} is a workload. Clients send these requests to a node. A reply has the request's msg_id as in_reply_to. It may have a msg_id of its own, but no other fields than those below.`;
  const envelope = isService ? { src: "n0", dest: name } : { src: "c1", dest: "n0" };
  const paragraphs = [
    [...wrapText(introduction, columns), `  ${JSON.stringify({ ...envelope, body: request })}`],
    wrapText(`Guarantee: ${reference.guarantee}`, columns),
    ...reference.rpcs.map((rpc) => renderRpc(rpc, columns)),
  ];
  if (isService && workload !== undefined) {
    const note = `${name} is also a workload, in which your nodes are the store. Clients send them these requests, without the optional fields.`;
    paragraphs.push(wrapText(note, columns));
  }
  return paragraphs.map((lines) => lines.join("\n")).join("\n\n");
}

function renderRpc(rpc: RpcReference, columns: number): readonly string[] {
  const notes = [
    ...rpc.requestFields.map((field) => describeField(field.name, field)),
    ...rpc.replyFields.map((field) => describeField(`${field.name} in the reply`, field)),
    ...rpc.errors.map(({ code, name, description }) => `error ${code} (${name}): ${description}`),
  ];
  return [
    ...wrapText(`${rpc.type}: ${rpc.description}`, columns),
    ...formatExamples(rpc).map((line) => `  ${line}`),
    ...notes.flatMap((note) => renderListItem(note, columns)),
  ];
}

function describeField(label: string, { type, isOptional, description }: FieldReference): string {
  return `${label} (${type}${isOptional ? ", optional" : ""}): ${description}`;
}

const BULLET = "  - ";

function renderListItem(text: string, columns: number): readonly string[] {
  const indent = " ".repeat(BULLET.length);
  return wrapText(text, columns - BULLET.length).map((line, index) => (index === 0 ? BULLET : indent) + line);
}
