/** A loopback HTTP server with a scripted response for each request. */
import {
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type Server,
  type ServerResponse,
} from "node:http";
import type { AddressInfo } from "node:net";

export type Handler = (request: IncomingMessage, response: ServerResponse) => void;

export interface ArchiveServer {
  readonly url: string;
  /** As in `127.0.0.1:40000`. */
  readonly host: string;
  readonly server: Server;
  /** The requests received, in order. */
  readonly requests: { readonly url: string; readonly headers: IncomingHttpHeaders }[];
  close(): Promise<void>;
}

/** @param handlers - one per request, in order; the last also handles all later requests */
export async function archiveServer(...handlers: readonly Handler[]): Promise<ArchiveServer> {
  const requests: ArchiveServer["requests"] = [];
  const server = createServer((request, response) => {
    const handler = handlers[Math.min(requests.length, handlers.length - 1)];
    requests.push({ url: request.url ?? "", headers: request.headers });
    handler?.(request, response);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  // The address is a string only for a Unix socket.
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${port}/maelstrom.tar.bz2`,
    host: `127.0.0.1:${port}`,
    server,
    requests,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

export function send(archive: Uint8Array): Handler {
  return (_, response) => {
    response.writeHead(200, { "content-length": archive.length }).end(archive);
  };
}

/** Announces the whole archive, sends its first `bytes`, and drops the connection. */
export function sendAndDrop(archive: Uint8Array, bytes: number): Handler {
  return (_, response) => {
    response.writeHead(200, { "content-length": archive.length });
    response.write(archive.subarray(0, bytes), () => response.destroy());
  };
}

export function sendStatus(status: number, headers: Readonly<Record<string, string>> = {}): Handler {
  return (_, response) => {
    response.writeHead(status, headers).end("a page for people");
  };
}
