/** Uses the test kit as a unit test would: `node test-kit.ts TASK SIZE`. */
import { echo, type Node, RpcError } from "@gossip-glomers/protocol";
import { cluster, probe } from "@gossip-glomers/protocol/testing";

const [task = "", size] = process.argv.slice(2);
const items = Array.from({ length: Number(size) }, (_, item) => item);

function reply(node: Node): void {
  node.serve(echo, { echo: (request) => ({ echo: request.echo }) });
}

function forward(node: Node): void {
  node.serve(echo, {
    echo: (request) =>
      node.id === "n1" ? { echo: request.echo } : node.rpc("n1", echo.echo, { echo: request.echo }),
  });
}

function refuse(node: Node): void {
  node.serve(echo, { echo: () => Promise.reject(RpcError.abort("refused")) });
}

function logAndHang(node: Node): void {
  node.serve(echo, {
    echo() {
      node.log.info("waiting");
      return new Promise<never>(() => {});
    },
  });
}

async function requestInParallel(server: (node: Node) => void): Promise<void> {
  const { node } = await cluster(server, { nodes: 2, latencyMs: 10 });
  await Promise.allSettled(items.map((item) => node("n0").request("c1", echo.echo, { echo: item })));
}

const TASKS: { readonly [name: string]: () => Promise<void> } = {
  "parallel requests": () => requestInParallel(reply),
  "parallel RPCs": () => requestInParallel(forward),
  "error replies": () => requestInParallel(refuse),
  timeouts: () => requestInParallel(logAndHang),
  async "sequential requests"() {
    const node = await probe(reply);
    for (const item of items) await node.request("c1", echo.echo, { echo: item });
  },
  async "cancelled timers"() {
    const { clock } = (await probe(reply)).world;
    const timers = items.map((item) => clock.setTimer(items.length - item, () => {}));
    for (const [index, timer] of timers.entries()) if (index % 2 === 0) timer.cancel();
    while (clock.fireNext(items.length));
  },
};

const run = TASKS[task];
if (run === undefined) throw new Error(`Unknown task ${task}; use one of ${Object.keys(TASKS).join(", ")}`);
await run();
