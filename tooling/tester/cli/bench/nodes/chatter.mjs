/** The same as `chatter.go`, as a JavaScript program. */
import { createInterface } from "node:readline";

const [rounds, size] = process.argv.slice(2).map(Number);
const logs = Object.fromEntries(Array.from({ length: size }, (_, key) => [`k${key}`, [1, 2, 3, 4]]));
const pending = new Map();
let lastId = 0;

createInterface({ input: process.stdin }).on("line", async (line) => {
  const { src, dest: self, body } = JSON.parse(line);
  const send = (dest, fields) =>
    process.stdout.write(`${JSON.stringify({ src: self, dest, body: fields })}\n`);
  const call = (fields) =>
    new Promise((resolve) => {
      pending.set(++lastId, resolve);
      send("lin-kv", { ...fields, key: "logs", msg_id: lastId });
    });
  if (src === "lin-kv") {
    pending.get(body.in_reply_to)();
    pending.delete(body.in_reply_to);
    return;
  }
  for (let round = 0; body.type === "echo" && round < rounds; round++) {
    await call({ type: "write", value: logs });
    await call({ type: "read" });
  }
  send(src, { type: `${body.type}_ok`, echo: body.echo, in_reply_to: body.msg_id });
});
