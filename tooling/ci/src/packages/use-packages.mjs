/**
 * `check:release` copies this program into a project that contains only our tarballs. The bins bundle their
 * libraries, so only these imports show that a solution works with the packed `protocol` and `kv-client`.
 *
 * Arguments: the names of the solutions' packages.
 */
import assert from "node:assert/strict";
import { linKv } from "@gossip-glomers/kv-client";
import { attachServices } from "@gossip-glomers/kv-client/testing";
import { echo } from "@gossip-glomers/protocol";
import { cluster } from "@gossip-glomers/protocol/testing";

/** A solution that is not listed here only has to initialize. */
const FIRST_REQUESTS = {
  "@gossip-glomers/echo": { type: "echo", echo: "hello" },
  "@gossip-glomers/unique-ids": { type: "generate" },
  "@gossip-glomers/broadcast": { type: "broadcast", message: 7 },
  "@gossip-glomers/g-counter": { type: "add", delta: 2 },
  "@gossip-glomers/kafka": { type: "send", key: "k", msg: 7 },
  "@gossip-glomers/txn": { type: "txn", txn: [["w", 1, 7]] },
};

for (const name of process.argv.slice(2)) {
  const { server } = await import(name);
  const { node } = await cluster(server, { nodes: 2, services: attachServices });
  const request = FIRST_REQUESTS[name];
  if (request === undefined) continue;
  const reply = await node("n0").request("c1", request);
  assert.equal(reply.type, `${request.type}_ok`, name);
}

function echoThroughStore(node) {
  const store = linKv(node);
  node.serve(echo, {
    async echo(request) {
      await store.write("key", request.echo);
      return { echo: await store.read("key") };
    },
  });
}

const { node } = await cluster(echoThroughStore, { services: attachServices });
assert.deepEqual(await node("n0").request("c1", echo.echo, { echo: "stored" }), { echo: "stored" });

for (const entry of ["internal", "internal/reference", "internal/stdio"]) {
  await assert.rejects(import(`@gossip-glomers/protocol/${entry}`), {
    code: "ERR_PACKAGE_PATH_NOT_EXPORTED",
  });
}
