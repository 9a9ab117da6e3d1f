// A counter that reads and then writes, so that concurrent adds are lost.
const kv = { read: { type: "read", replyType: "read_ok" }, write: { type: "write", replyType: "write_ok" } };
export function server(node) {
  const read = () =>
    node.rpc("lin-kv", kv.read, { key: "n" }).then(
      (r) => r.value,
      () => 0,
    );
  node.on({ type: "add", replyType: "add_ok" }, async ({ delta }) => {
    await node.rpc("lin-kv", kv.write, { key: "n", value: (await read()) + delta });
  });
  node.on({ type: "read", replyType: "read_ok" }, async () => ({ value: await read() }));
}
