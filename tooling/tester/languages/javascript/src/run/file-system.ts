/**
 * `node:fs` and `node:fs/promises`, derived from the synchronous functions. An asynchronous call takes effect and
 * completes after a seeded time, so other handlers can run in between, as they can in Node.
 */
import { createReadStream, createWriteStream, Dirent, Stats } from "node:fs";
import { constants as osConstants } from "node:os";
import { promisify } from "node:util";
import { DiskError } from "@gossip-glomers/host/simulation/memory-disk";
import { createAbortError, createTypeError } from "@gossip-glomers/simulator/host";
import { checkArguments, isPath, readOptions, toText } from "./file-arguments.ts";
import { type AsyncCall, createFilePromises, FileHandle, type FileStream } from "./file-promises.ts";
import { PackageFiles } from "./package-files.ts";
import type { ProcessParts } from "./process.ts";
import type { ServerPaths } from "./server-paths.ts";
import { SyncFileSystem } from "./sync-file-system.ts";
import { REASONS } from "./unsupported.ts";

type Call = (...args: unknown[]) => unknown;

/** Maps a function to the `syscall` in its errors. Unlisted functions use their own name. */
const SYSTEM_CALLS: Readonly<Record<string, string>> = {
  readFile: "open",
  writeFile: "open",
  appendFile: "open",
  readdir: "scandir",
};

const TWO_PATH_FUNCTIONS: ReadonlySet<string> = new Set(["rename", "copyFile"]);

const READING_FUNCTIONS: ReadonlySet<string> = new Set([
  "readFile",
  "readdir",
  "exists",
  "stat",
  "lstat",
  "access",
]);

const POSSIBLE_PATH = /^[^\0]+$/;

const DEFAULT_READ_BYTES = 16_384;

export interface FileSystemModules {
  readonly fs: object;
  readonly promises: object;
}

/** The file descriptors of the standard streams. */
const STDIN = 0;
const STDOUT = 1;
const STDERR = 2;

export function createFileSystem(parts: ProcessParts): FileSystemModules {
  const { unsupported, streams } = parts;
  const sync = new SyncFileSystem(parts);
  const packageFiles = new PackageFiles(parts.packageFolders, parts.system.files, sync);
  const functions: Record<string, unknown> = {};
  const asyncCalls: Record<string, AsyncCall> = {};

  // Derive three functions from each method: `nameSync`, one that takes a callback, and one that returns a
  // promise.
  for (const name of Object.getOwnPropertyNames(SyncFileSystem.prototype)) {
    if (name === "constructor") continue;
    const method: Call = Reflect.get(sync, name).bind(sync);
    const syncCall = withArgumentChecks(name, withDiskAccess(name, method, packageFiles, parts.serverPaths));
    const asyncCall = toAsync(name, syncCall, parts);
    asyncCalls[name] =
      name === "read" || name === "write" ? (...args) => transferBuffer(name, asyncCall, args) : asyncCall;
    functions[`${name}Sync`] = syncCall;
    functions[name] = Object.assign(toCallbackStyle(name, asyncCall, parts), {
      [promisify.custom]: asyncCalls[name],
    });
  }

  // Node's own streams do their I/O through the functions in their `fs` option.
  const { open, close, read, write, fsync } = functions;
  function openStream<Stream extends FileStream>(
    create: (path: string, options: object) => Stream,
    path: string,
    given: unknown,
  ): Stream {
    const options = { ...readOptions(given), fs: { open, close, read, write, fsync } };
    const { fd } = Object(given);
    return fd instanceof FileHandle ? FileHandle.lend(fd, create, options) : create(path, options);
  }
  const fileStreams = {
    createReadStream(path: string, options?: unknown) {
      const isStdin = path === "/dev/stdin" || Object(options).fd === STDIN;
      if (!isStdin) return openStream(createReadStream, path, options);
      const { encoding } = readOptions(options);
      return encoding ? streams.stdin.setEncoding(encoding) : streams.stdin;
    },
    createWriteStream: (path: string, options?: unknown) => openStream(createWriteStream, path, options),
  };

  const promises = createFilePromises({
    calls: asyncCalls,
    ...fileStreams,
    unsupported,
    runtime: parts.runtime,
    realHandleMethods: parts.realHandleMethods,
  });
  const fs = unsupported.completeModule("fs", REASONS.missing, {
    ...functions,
    ...fileStreams,
    Dirent,
    Stats,
    promises,
  });
  return { fs, promises };
}

function withArgumentChecks(name: string, call: Call): Call {
  return (...args) => {
    const [path] = args;
    // Unlike the other functions, `exists` accepts any argument.
    if (name === "exists" && !(isPath(path) && POSSIBLE_PATH.test(toText(path)))) return false;
    checkArguments(name, args);
    return call(...args);
  };
}

/**
 * Copies any package files that the call needs to the node's disk, tracks whether a real process would touch
 * the user's files, and gives a `DiskError` the fields of Node's errors.
 */
function withDiskAccess(
  name: string,
  call: Call,
  packageFiles: PackageFiles,
  serverPaths: ServerPaths | undefined,
): Call {
  return (...args) => {
    const path = isPath(args[0]) ? toText(args[0]) : undefined;
    const paths = args
      .slice(0, TWO_PATH_FUNCTIONS.has(name) ? 2 : 1)
      .filter(isPath)
      .map((each) => toText(each));
    const perform = (): unknown => {
      for (const each of paths) packageFiles.copy(each);
      if (path !== undefined && name === "readdir") packageFiles.copyEntries(path);
      return call(...args);
    };
    try {
      // A flag such as "a+" makes even `readFile` create a file.
      const isRead = READING_FUNCTIONS.has(name) && Object(args[1]).flag === undefined;
      if (serverPaths !== undefined) return serverPaths.access(paths, isRead, perform);
      return path !== undefined && isRead ? packageFiles.read(path, perform) : perform();
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      const syscall = SYSTEM_CALLS[name] ?? name;
      throw Object.assign(error, { errno: -osConstants.errno[error.code], syscall, path });
    }
  };
}

/** Delays a call until the disk, or stdin, would be ready. */
function toAsync(name: string, call: Call, { loop, streams }: ProcessParts): AsyncCall {
  return (...args) =>
    new Promise((resolve, reject) => {
      const [file] = args;
      const complete = (): void => {
        if (name === "read" && file === STDIN && streams.stdin.readableLength === 0) {
          streams.waitForInput(complete);
          return;
        }
        try {
          const { signal } = Object(args.at(-1));
          if (name.endsWith("File") && signal?.aborted) throw createAbortError(signal);
          resolve(call(...args));
        } catch (error) {
          reject(error);
        }
      };
      // Write to stdout synchronously, so that the stack trace still shows which line sent the message.
      if (name === "write" && file === STDOUT) complete();
      else if (file === STDIN || file === STDOUT || file === STDERR) loop.defer(complete);
      else loop.awaitDisk(complete);
    });
}

function toCallbackStyle(name: string, asyncCall: AsyncCall, { loop }: ProcessParts): Call {
  const hasBuffer = name === "read" || name === "write";
  return (...args) => {
    const callback = typeof args.at(-1) === "function" ? args.pop() : undefined;
    if (typeof callback !== "function" && name !== "close")
      throw createTypeError("cb", "a function", args.at(-1));
    const respond = (...results: unknown[]): void =>
      loop.guard(() => {
        if (typeof callback === "function") callback(...results);
      });
    const allArgs = name === "read" ? completeReadArguments(args) : args;
    // Node throws for invalid arguments, instead of passing the error to the callback.
    checkArguments(name, allArgs);
    asyncCall(...allArgs).then((result) => {
      if (name === "exists") respond(result);
      else if (hasBuffer) respond(null, result, allArgs[1]);
      else respond(null, result);
    }, respond);
  };
}

/** Normalizes the arguments of an asynchronous read, whose buffer may be omitted or passed as an option. */
function completeReadArguments(args: readonly unknown[]): readonly unknown[] {
  const [descriptor, second] = args;
  if (ArrayBuffer.isView(second) || args.length > 2) return args;
  return [descriptor, Object(second).buffer ?? Buffer.alloc(DEFAULT_READ_BYTES), second];
}

/** Runs a `read` or `write`, and returns the object with which Node's promise API resolves. */
async function transferBuffer(
  name: "read" | "write",
  call: AsyncCall,
  args: readonly unknown[],
): Promise<object> {
  const allArgs = name === "read" ? completeReadArguments(args) : args;
  const count = await call(...allArgs);
  return { [name === "read" ? "bytesRead" : "bytesWritten"]: count, buffer: allArgs[1] };
}
