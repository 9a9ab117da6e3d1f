/**
 * The globals that Go's standard library expects of Node.js, backed by the simulator: `fs`, `process`, `path`,
 * `crypto` and `Date`. The standard streams do not come through here, but through `HOST_CALLS`.
 */

import { DiskError } from "@gossip-glomers/host/simulation/memory-disk";
import {
  type FileStatus,
  type OpenFlags,
  type SeekOrigin,
  STANDARD_STREAMS,
} from "@gossip-glomers/host/simulation/process-files";
import type { SimulatedSystem } from "@gossip-glomers/host/simulation/simulated-process";
import type { Random } from "@gossip-glomers/simulator/host";

/** Linux's values. Go reads them from `fs.constants`, so any distinct bits would work. */
const OPEN_FLAGS = {
  O_WRONLY: 0o1,
  O_RDWR: 0o2,
  O_CREAT: 0o100,
  O_EXCL: 0o200,
  O_TRUNC: 0o1000,
  O_APPEND: 0o2000,
  O_DIRECTORY: 0o200000,
};

/** Go refuses O_SYNC on this target, so the patched library passes it as this bit of the permissions. */
export const SYNC_PERMISSION_BIT = 0x100000;

/** Indexed by Go's `whence`. */
const SEEK_ORIGINS: readonly SeekOrigin[] = ["start", "current", "end"];

const NO_SYMLINKS_NOTICE =
  "glomers: os.Symlink fails, because virtual time has no symbolic links. " +
  "If the program needs them, build it with go build, and run it with --bin.\n";

const MODES = { file: 0o100644, directory: 0o040755, pipe: 0o010600 };
const LAST_STANDARD_STREAM = 2;
const BLOCK_BYTES = 512;
const USER_ID = 1000;

/** Linux's default PID range, without the low PIDs reserved for the system. */
const FIRST_PID = 300;
const PID_COUNT = 32_768 - FIRST_PID;

/** Queues a call to a Go callback, with Node-style `(error, result)` arguments. */
export type QueueCallback = (callback: unknown, args: readonly unknown[]) => void;

export function createJsGlobals(
  system: SimulatedSystem,
  random: Random,
  queueCallback: QueueCallback,
): object {
  const { files } = system;
  const getUserId = (): number => USER_ID;
  return {
    Object: () => ({}),
    Array: (length = 0) => new Array(length),
    Uint8Array: (length: number) => new Uint8Array(length),
    // Go uses `Date` only for the time zone, which is UTC on every machine.
    Date: () => ({ getTimezoneOffset: () => 0 }),
    crypto: { getRandomValues: (bytes: Uint8Array) => fillRandomly(bytes, random) },
    path: { resolve: (path: string) => files.resolve(path) },
    process: {
      pid: FIRST_PID + random.integer(PID_COUNT),
      ppid: 1,
      getuid: getUserId,
      geteuid: getUserId,
      getgid: getUserId,
      getegid: getUserId,
      getgroups: () => [USER_ID],
      umask: () => 0o022,
      cwd: () => files.getcwd(),
      chdir: (path: string) => files.chdir(path),
    },
    fs: createFileSystem(system, queueCallback),
  };
}

export function fillRandomly(bytes: Uint8Array, random: Random): void {
  for (let index = 0; index < bytes.length; index++) bytes[index] = random.integer(256);
}

function createFileSystem(system: SimulatedSystem, queueCallback: QueueCallback): object {
  const { files } = system;
  /** Wraps a system call as a Node-style `fs` function, whose last argument is a callback. */
  function withCallback<Args extends unknown[]>(systemCall: (...args: Args) => unknown) {
    return (...args: Args): void => {
      const callback = args.at(-1);
      try {
        queueCallback(callback, [null, systemCall(...args)]);
      } catch (error) {
        if (!(error instanceof DiskError)) throw error;
        queueCallback(callback, [{ code: error.code }]);
      }
    };
  }
  const stat = withCallback((path: string) => toNodeStats(files.stat(path)));
  const fstat = withCallback((descriptor: number) =>
    toNodeStats(descriptor <= LAST_STANDARD_STREAM ? null : files.fstat(descriptor)),
  );

  return {
    constants: { ...OPEN_FLAGS },
    open: withCallback((path: string, flags: number, permissions: number) => {
      const stream = STANDARD_STREAMS.get(path);
      if (stream !== undefined) return stream;
      return files.open(path, { ...decodeOpenFlags(flags), sync: (permissions & SYNC_PERMISSION_BIT) !== 0 });
    }),
    close: withCallback((descriptor: number) => {
      if (descriptor > LAST_STANDARD_STREAM) files.close(descriptor);
    }),
    // Ignore the offset and length, because Go always passes a whole buffer.
    read: withCallback(
      (descriptor: number, buffer: Uint8Array, _offset: number, _length: number, position: number | null) =>
        files.read(descriptor, buffer, position),
    ),
    write: withCallback(
      (descriptor: number, buffer: Uint8Array, _offset: number, _length: number, position: number | null) => {
        files.write(descriptor, buffer, position);
        return buffer.length;
      },
    ),
    // Node has no such function. The patched library calls it.
    lseek: withCallback((descriptor: number, distance: number, whence: number) => {
      const origin = SEEK_ORIGINS[whence];
      if (origin === undefined) throw new DiskError("EINVAL");
      return files.lseek(descriptor, distance, origin);
    }),
    stat,
    lstat: stat,
    fstat,
    mkdir: withCallback((path: string) => files.mkdir(path)),
    readdir: withCallback((path: string) => files.readdir(path)),
    rmdir: withCallback((path: string) => files.rmdir(path)),
    unlink: withCallback((path: string) => files.unlink(path)),
    rename: withCallback((from: string, to: string) => files.rename(from, to)),
    truncate: withCallback((path: string, size: number) => files.truncate(path, size)),
    ftruncate: withCallback((descriptor: number, size: number) => files.ftruncate(descriptor, size)),
    fsync: withCallback((descriptor: number) => {
      if (descriptor > LAST_STANDARD_STREAM) files.fsync(descriptor);
    }),
    // The disk has no owners or permissions. These only check that the file exists.
    fchmod: fstat,
    fchown: fstat,
    chmod: stat,
    chown: stat,
    lchown: stat,
    utimes: stat,
    link: withCallback((existing: string, path: string) => files.link(existing, path)),
    // Return an error instead of aborting the run. Logging libraries create a symlink to their latest log
    // file, but tolerate a failure.
    symlink(_target: string, _path: string, callback: unknown): void {
      system.writeStderr(NO_SYMLINKS_NOTICE);
      queueCallback(callback, [{ code: "ENOSYS" }]);
    },
    readlink: withCallback((path: string) => {
      files.stat(path);
      throw new DiskError("EINVAL", path);
    }),
  };
}

function decodeOpenFlags(flags: number): OpenFlags {
  const has = (flag: number): boolean => (flags & flag) !== 0;
  return {
    read: !has(OPEN_FLAGS.O_WRONLY),
    write: has(OPEN_FLAGS.O_WRONLY | OPEN_FLAGS.O_RDWR),
    append: has(OPEN_FLAGS.O_APPEND),
    create: has(OPEN_FLAGS.O_CREAT),
    exclusive: has(OPEN_FLAGS.O_EXCL),
    truncate: has(OPEN_FLAGS.O_TRUNC),
    directory: has(OPEN_FLAGS.O_DIRECTORY),
  };
}

/** @param status - null for a standard stream */
function toNodeStats(status: FileStatus | null): object {
  const size = status?.size ?? 0;
  const modifiedAtMs = status?.modifiedAtMs ?? 0;
  return {
    dev: 1,
    ino: status?.inodeId ?? 0,
    mode: MODES[status?.kind ?? "pipe"],
    nlink: status?.linkCount ?? 1,
    uid: USER_ID,
    gid: USER_ID,
    rdev: 0,
    size,
    blksize: BLOCK_BYTES,
    blocks: Math.ceil(size / BLOCK_BYTES),
    atimeMs: modifiedAtMs,
    mtimeMs: modifiedAtMs,
    ctimeMs: modifiedAtMs,
    isDirectory: () => status?.kind === "directory",
  };
}
