import { join } from "node:path";
import { TEMPLATES_DIRECTORY } from "@gossip-glomers/templates";
import { expect, test } from "vitest";
import { buildServerProgram } from "../server/build-server.ts";

const directory = join(TEMPLATES_DIRECTORY, "library");

test.each([
  "broadcast",
  "counter",
  "echo",
  "g-set",
  "kafka",
  "lin-kv",
  "txn-list-append",
  "txn-rw-register",
  "unique-ids",
])("the nodes of the library's template %s share a realm, which is faster", async (name) => {
  const { uses } = await buildServerProgram(join(directory, `${name}.ts`), [], { directory });
  expect(uses.unshareable).toBeUndefined();
});
