/**
 * Runs a node outside a tester. The relay starts the node, sends it `init`, and carries its messages over TCP.
 *
 *     node relay.ts PROGRAM NODE_ID PORT_OF_N0 PORT_OF_N1 …
 *
 * It has no authentication, encryption or flow control, so it listens only on localhost.
 */
import { spawn } from "node:child_process";
import { connect, createServer, type Socket } from "node:net";
import { createInterface } from "node:readline";

const HOST = "127.0.0.1";
const [program = "", id = "", ...portList] = process.argv.slice(2);
const ports = new Map(portList.map((port, index) => [`n${index}`, Number(port)]));
const sockets = new Map<string, Socket>();

const node = spawn(process.execPath, [program], { stdio: ["pipe", "pipe", "inherit"] });
node.on("exit", (code) => process.exit(code ?? 1));
const init = { type: "init", msg_id: 1, node_id: id, node_ids: [...ports.keys()] };
node.stdin.write(`${JSON.stringify({ src: "c0", dest: id, body: init })}\n`);

async function receiveFrom(socket: Socket): Promise<void> {
  socket.on("error", () => {}); // A broken connection only loses messages, as a partition does.
  try {
    for await (const line of createInterface({ input: socket })) {
      sockets.set(JSON.parse(line).src, socket);
      node.stdin.write(`${line}\n`);
    }
  } catch {
    socket.destroy();
  }
}
createServer(receiveFrom).listen(ports.get(id), HOST);

for await (const line of createInterface({ input: node.stdout })) {
  const { dest } = JSON.parse(line);
  const port = ports.get(dest);
  if (port !== undefined && !sockets.get(dest)?.writable) {
    const socket = connect(port, HOST);
    sockets.set(dest, socket);
    void receiveFrom(socket);
  }
  sockets.get(dest)?.write(`${line}\n`);
}
