/** `node:fs/promises` and its `FileHandle`, built on the asynchronous calls that take paths and descriptors. */
import { EventEmitter } from "node:events";
import realPromises from "node:fs/promises";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { fileURLToPath } from "node:url";
import { createTypeError } from "@gossip-glomers/simulator/host";
import { readOptions } from "./file-arguments.ts";
import type { ProcessParts } from "./process.ts";
import { REASONS, type Unsupported } from "./unsupported.ts";

export type AsyncCall = (...args: unknown[]) => Promise<unknown>;

export interface FileStream {
  close(): void;
}

interface Parts {
  readonly calls: Readonly<Record<string, AsyncCall>>;
  readonly unsupported: Unsupported;
  readonly runtime: ProcessParts["runtime"];
  readonly realHandleMethods: ProcessParts["realHandleMethods"];
  createReadStream(path: string, options: object): Readable;
  createWriteStream(path: string, options: object): unknown;
}

/** Maps each `FileHandle` method to the equivalent `fs` function that takes a file descriptor. */
const HANDLE_METHODS = {
  read: "read",
  write: "write",
  readFile: "readFile",
  writeFile: "writeFile",
  appendFile: "appendFile",
  stat: "fstat",
  truncate: "ftruncate",
  sync: "fsync",
  datasync: "fdatasync",
} as const;

/**
 * Lists the methods of Node's `FileHandle`. Node does not export the class, so we open this source file to
 * get an instance. Do not await this at the top level: V8 can abort the process if the thread is terminated
 * meanwhile.
 */
export async function listRealHandleMethods(): Promise<readonly string[]> {
  const handle = await realPromises.open(fileURLToPath(import.meta.url));
  await handle.close();
  return Object.getOwnPropertyNames(Object.getPrototypeOf(handle));
}

export function createFilePromises(parts: Parts): object {
  const open = async (...args: unknown[]) => new FileHandle(Number(await parts.calls.open?.(...args)), parts);
  const functions: Record<string, AsyncCall> = {};
  for (const [name, call] of Object.entries(parts.calls)) {
    const isExported = name in realPromises || (name === "exists" && parts.runtime === "Bun");
    if (!isExported) continue;
    functions[name] = async (file, ...rest) => {
      if (file instanceof FileHandle && name.endsWith("File")) return Reflect.get(file, name)(...rest);
      // Unlike their synchronous versions, these functions reject a descriptor.
      if (typeof file === "number") throw createTypeError("path", "a string, a Buffer or a URL", file);
      if (!writesChunks(name, rest[0])) return call(file, ...rest);
      const handle = await open(file, readOptions(rest[1]).flag ?? (name === "writeFile" ? "w" : "a"));
      return Reflect.get(handle, name)(...rest).finally(() => handle.close());
    };
  }
  return parts.unsupported.completeModule("fs/promises", REASONS.missing, { ...functions, open });
}

/** Whether the call writes an iterable or a stream, which only the promise API accepts. */
function writesChunks(name: string, data: unknown): data is AsyncIterable<unknown> {
  if (!/^(write|append)File$/.test(name) || typeof data === "string" || ArrayBuffer.isView(data))
    return false;
  return Symbol.iterator in Object(data) || Symbol.asyncIterator in Object(data);
}

export class FileHandle extends EventEmitter {
  /** -1 once the handle is closed. */
  fd: number;
  readonly #parts: Parts;
  readonly #pending = new Set<Promise<unknown>>();
  #closing: Promise<unknown> | undefined;

  constructor(fd: number, parts: Parts) {
    super();
    this.fd = fd;
    this.#parts = parts;
    for (const [method, name] of Object.entries(HANDLE_METHODS)) {
      Reflect.set(this, method, (...args: unknown[]) => {
        const call = this.#perform(name, args);
        this.#pending.add(call);
        return call.finally(() => this.#pending.delete(call));
      });
    }
    parts.unsupported.completeObject("FileHandle", this, parts.realHandleMethods);
  }

  /** Creates a stream on the handle's descriptor. Closing either of them closes the other, as in Node. */
  static lend<Stream extends FileStream>(
    handle: FileHandle,
    create: (path: string, options: object) => Stream,
    options: { readonly fs: object },
  ): Stream {
    let release = (): void => {};
    const close = (_: number, done: () => void): void => {
      release();
      handle.close().then(done, done);
    };
    const stream = create("", { ...options, fd: handle.fd, fs: { ...options.fs, close } });
    handle.#pending.add(new Promise<void>((resolve) => (release = resolve)));
    handle.once("close", () => stream.close());
    return stream;
  }

  /** Waits for the pending calls and streams. Closing again does nothing. As in Node, it needs no `this`. */
  close = async (): Promise<void> => {
    if (this.#closing === undefined) {
      this.#closing = this.#closeDescriptor();
      this.emit("close");
    }
    await this.#closing;
  };

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  createReadStream(options?: object): Readable {
    return this.#parts.createReadStream("", { ...options, fd: this });
  }

  createWriteStream(options?: object): unknown {
    return this.#parts.createWriteStream("", { ...options, fd: this });
  }

  readLines(options?: object): unknown {
    return createInterface({ input: this.createReadStream(options), crlfDelay: Number.POSITIVE_INFINITY });
  }

  async #perform(name: string, [data, ...rest]: readonly unknown[]): Promise<unknown> {
    if (this.fd === -1) throw Object.assign(new Error("file closed"), { code: "EBADF" });
    const call = this.#parts.calls[name];
    if (!writesChunks(name, data)) return call?.(this.fd, data, ...rest);
    for await (const chunk of data) await call?.(this.fd, chunk, ...rest);
    return undefined;
  }

  async #closeDescriptor(): Promise<void> {
    const { fd } = this;
    if (this.#pending.size > 0) await Promise.allSettled(this.#pending);
    this.fd = -1;
    await this.#parts.calls.close?.(fd);
  }
}
