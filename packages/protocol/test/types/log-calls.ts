/** `node.log` accepts any values, however its methods are reached, and Vitest's mocks can replace it. */
import type { Node } from "@gossip-glomers/protocol";
import { vi } from "vitest";

declare const node: Node;
declare const error: unknown;
declare const values: unknown[];
declare function printWithFields(text: string, fields?: object): void;

node.log.error();
node.log.error(error);
node.log.error("failed:", error, 1);
node.log.error(...values);
node.log.error.bind(node.log)("failed:", error);
void Promise.resolve(1).then(node.log.info, node.log.error).finally(node.log.debug);

export const logWithDefault = (owner?: Node) => (owner?.log ?? console).error("failed:", error);
export const logEither = (log: Node["log"] | Console) => log.error("failed:", error);

// The assignment must not narrow the method to one parameter.
node.log.warn = printWithFields;
node.log.warn("failed:", error);

export const mocked: Pick<Node, "log"> = {
  log: { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() },
};
