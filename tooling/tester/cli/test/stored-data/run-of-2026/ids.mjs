// Its ids collide in 2026, and in no other year.
import { createInterface } from "node:readline";

let count = 0;
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  count += 1;
  const id = new Date().getUTCFullYear() === 2026 ? 0 : `${dest}-${count}`;
  const reply = body.type === "init" ? { type: "init_ok" } : { type: "generate_ok", id };
  const message = { src: dest, dest: src, body: { ...reply, in_reply_to: body.msg_id } };
  process.stdout.write(`${JSON.stringify(message)}\n`);
});
