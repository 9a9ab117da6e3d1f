import type { Server } from "@gossip-glomers/engine";
import type { ScriptRecorder } from "./script-recorder.ts";

/** Tells the recorder which message the server's code is running for. */
export function recordInput(server: Server, process: ScriptRecorder): Server {
  return (node) => {
    const receive = node.receive.bind(node);
    node.receive = (message, ...rest) => {
      process.noteInput(Number(Object(message).id));
      process.noteDecoded(message);
      return receive(message, ...rest);
    };
    server(node);
  };
}
