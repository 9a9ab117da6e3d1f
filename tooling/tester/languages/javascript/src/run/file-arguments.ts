/** Reads and validates the arguments of `node:fs` functions. Errors have Node's classes and codes. */
import { constants } from "node:fs";
import { inspect } from "node:util";
import type { OpenFlags } from "@gossip-glomers/host/simulation/process-files";
import { assertInteger, createTypeError } from "@gossip-glomers/simulator/host";

export type Path = string | Buffer | URL;

export interface FileOptions {
  readonly encoding?: BufferEncoding | null;
  readonly flag?: string | number;
  /** Whether to sync the file after writing it. */
  readonly flush?: boolean;
}

/** Matches the functions that take only a descriptor, such as `read` and `fsync`. */
const DESCRIPTOR_FUNCTIONS = /^(close|read|write|f[a-z]+)$/;

/** Matches the functions that take either a path or a descriptor. */
const WHOLE_FILE_FUNCTIONS = /^(read|write|append)File$/;

/**
 * Throws what Node would throw before it touches the disk. For example, `writeFile` with a number as its data
 * must not truncate the file.
 *
 * @param name - an `fs` function name, without `Sync`
 */
export function checkArguments(name: string, [target, second, ...rest]: readonly unknown[]): void {
  // The parsers below throw for an invalid argument, so we call them and discard their results.
  const isWholeFile = WHOLE_FILE_FUNCTIONS.test(name);
  const takesDescriptor = DESCRIPTOR_FUNCTIONS.test(name) || (isWholeFile && typeof target === "number");
  if (takesDescriptor) toCount("fd", target);
  else if (name !== "exists" && toText(target).includes("\0")) throw createValueError("path", target);

  if (name === "rename" || name === "copyFile") toText(second);
  if (name === "open") parseFlags(second);
  if (isWholeFile) parseFlags(readOptions(name === "readFile" ? second : rest[0]).flag);

  const takesData = name === "write" || (isWholeFile && name !== "readFile");
  const takesBuffer = name === "read" || (takesData && typeof second !== "string");
  if (takesBuffer) selectRange(name, second, isWholeFile ? [] : rest);
}

function createValueError(name: string, value: unknown): TypeError {
  const message = `The "${name}" argument is invalid. Received ${inspect(value, { depth: -1 })}`;
  return Object.assign(new TypeError(message), { code: "ERR_INVALID_ARG_VALUE" });
}

function toCount(name: string, value: unknown, max = Number.MAX_SAFE_INTEGER): number {
  assertInteger(name, value, 0, max);
  return Number(value);
}

export function isPath(value: unknown): value is Path {
  return typeof value === "string" || value instanceof URL || Buffer.isBuffer(value);
}

export function toText(path: unknown): string {
  if (!isPath(path)) throw createTypeError("path", "a string, a Buffer or a URL", path);
  return path instanceof URL ? decodeURIComponent(path.pathname) : path.toString();
}

export function readOptions(given: unknown): FileOptions {
  const options = typeof given === "string" ? { encoding: given } : (given ?? {});
  // Node also ignores a function, such as a callback that is passed to `writeFileSync`.
  if (Object(options) !== options) throw createTypeError("options", "a string or an object", given);
  const { encoding } = Object(options);
  if (encoding && encoding !== "buffer" && !Buffer.isEncoding(encoding))
    throw createValueError("encoding", encoding);
  return options;
}

export function parseFlags(given: unknown): OpenFlags {
  const flags = given ?? "r";
  if (typeof flags === "number") {
    const has = (flag: number): boolean => (flags & flag) !== 0;
    return {
      read: !has(constants.O_WRONLY),
      write: has(constants.O_WRONLY | constants.O_RDWR),
      append: has(constants.O_APPEND),
      create: has(constants.O_CREAT),
      exclusive: has(constants.O_EXCL),
      truncate: has(constants.O_TRUNC),
      directory: has(constants.O_DIRECTORY),
      sync: has(constants.O_SYNC | constants.O_DSYNC),
    };
  }
  if (typeof flags !== "string" || !/^(r|rs|sr|[wa]x?|x[wa]|as|sa)\+?$/.test(flags))
    throw createValueError("flags", flags);
  return {
    read: /[r+]/.test(flags),
    write: /[wa+]/.test(flags),
    append: flags.includes("a"),
    create: !flags.includes("r"),
    exclusive: flags.includes("x"),
    truncate: flags.includes("w"),
    sync: flags.includes("s"),
  };
}

interface Transfer {
  readonly bytes: Uint8Array;
  /** The file position, or null to use the descriptor's current offset. */
  readonly position: number | null;
}

/**
 * Returns the part of the buffer that a `read` or `write` transfers.
 *
 * @param args - offset, length and position, as separate arguments or in one object
 */
export function selectRange(name: string, view: unknown, args: readonly unknown[]): Transfer {
  if (!ArrayBuffer.isView(view)) throw createTypeError("data", "a string or a buffer", view);
  const [first, length, position] = args;
  const range: Record<string, unknown> = Object(
    typeof first === "object" && first !== null ? first : { offset: first, length, position },
  );
  const offset = toCount("offset", range.offset ?? 0, view.byteLength);
  const available = view.byteLength - offset;
  // Node converts a read's length to an integer, but ignores a write's length unless it is a number.
  const requested = name === "read" ? Number(range.length ?? available) | 0 : range.length;
  const count =
    typeof requested === "number" ? toCount("length", Math.trunc(requested), available) : available;
  return {
    bytes: new Uint8Array(view.buffer, view.byteOffset + offset, count),
    position: toPosition(range.position),
  };
}

/** @param args - position and encoding */
export function encodeText(text: string, [position, encoding]: readonly unknown[]): Transfer {
  const isEncoding = typeof encoding === "string" && Buffer.isEncoding(encoding);
  return { bytes: Buffer.from(text, isEncoding ? encoding : "utf8"), position: toPosition(position) };
}

function toPosition(position: unknown): number | null {
  const isNumeric = typeof position === "number" || typeof position === "bigint";
  return isNumeric && position >= 0 ? Number(position) : null;
}
