/** Renders `server.test.ts` for `glomers new --library` and the playground's download. Any correct node passes its tests. */
import type { WorkloadName } from "@gossip-glomers/protocol";
import { getContractName } from "./contract-name.ts";

interface Example {
  readonly title: string;
  /** The statements that follow the start of `node`. */
  readonly lines: readonly string[];
}

function createCounterExample(contract: string): Example {
  return {
    title: "a read returns the sum of the adds",
    lines: [
      `await node.request("c1", ${contract}.add, { delta: 2 });`,
      `await node.request("c1", ${contract}.add, { delta: 3 });`,
      `await expect(node.request("c1", ${contract}.read, {})).resolves.toEqual({ value: 5 });`,
    ],
  };
}

function createTransactionExample(contract: string, write: string, value: string): Example {
  return {
    title: "a transaction reads what an earlier one wrote",
    lines: [
      `await node.request("c1", ${contract}.txn, { txn: [["${write}", 1, 7]] });`,
      `const { txn } = await node.request("c1", ${contract}.txn, { txn: [["r", 1, null]] });`,
      `expect(txn).toEqual([["r", 1, ${value}]]);`,
    ],
  };
}

const EXAMPLES: { readonly [workload in WorkloadName]: Example } = {
  echo: {
    title: "the reply repeats the request's text",
    lines: [
      'const reply = await node.request("c1", echo.echo, { echo: "hello" });',
      'expect(reply.echo).toBe("hello");',
    ],
  },
  "unique-ids": {
    title: "two requests get different IDs",
    lines: [
      'const first = await node.request("c1", uniqueIds.generate, {});',
      'const second = await node.request("c1", uniqueIds.generate, {});',
      "expect(second.id).not.toEqual(first.id);",
    ],
  },
  broadcast: {
    title: "a read returns a value that was broadcast",
    lines: [
      'await node.request("c1", broadcast.topology, { topology: { [node.id]: [] } });',
      'await node.request("c1", broadcast.broadcast, { message: 7 });',
      'await expect(node.request("c1", broadcast.read, {})).resolves.toEqual({ messages: [7] });',
    ],
  },
  "g-set": {
    title: "a read returns an element that was added",
    lines: [
      'await node.request("c1", gSet.add, { element: 7 });',
      'await expect(node.request("c1", gSet.read, {})).resolves.toEqual({ value: [7] });',
    ],
  },
  "g-counter": createCounterExample("gCounter"),
  "pn-counter": createCounterExample("pnCounter"),
  kafka: {
    title: "a poll returns a message at the offset that its send got",
    lines: [
      'const { offset } = await node.request("c1", kafka.send, { key: "a", msg: 7 });',
      'const { msgs } = await node.request("c1", kafka.poll, { offsets: { a: offset } });',
      "expect(msgs).toEqual({ a: [[offset, 7]] });",
    ],
  },
  "lin-kv": {
    title: "a read returns the value that was written",
    lines: [
      'await node.request("c1", linKvWorkload.write, { key: 1, value: 7 });',
      'await expect(node.request("c1", linKvWorkload.read, { key: 1 })).resolves.toEqual({ value: 7 });',
    ],
  },
  "txn-list-append": createTransactionExample("txnListAppend", "append", "[7]"),
  "txn-rw-register": createTransactionExample("txnRwRegister", "w", "7"),
};

/** An empty node answers only `init`, so it gets a test of that, and the workload's test is skipped. */
const EMPTY_NODE_OPENING = `test("the node starts", async () => {
  await expect(probe(server, { services: attachServices })).resolves.toBeDefined();
});

// Remove \`.skip\` once you have written the handlers.
test.skip`;

export function renderUnitTest(workload: WorkloadName, isEmpty: boolean): string {
  const { title, lines } = EXAMPLES[workload];
  return `import { attachServices } from "@gossip-glomers/kv-client/testing";
import { ${getContractName(workload)} } from "@gossip-glomers/protocol";
import { probe } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { server } from "./server.ts";

${isEmpty ? EMPTY_NODE_OPENING : "test"}("${title}", async () => {
  const node = await probe(server, { services: attachServices });
${lines.map((line) => `  ${line}`).join("\n")}
});
`;
}
