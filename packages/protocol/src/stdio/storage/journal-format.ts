/**
 * A journal's file, as `docs/journal.md` specifies it: a header, lines of records, and an end marker. Version 1
 * has no end marker, and names no program. Every later release must be able to read both versions.
 *
 * Invariant: a line is appended only once all earlier lines are synced. So a crash can tear only the last line,
 * whose effects nobody has seen. Any other damage means that acknowledged data may be gone, and is an error.
 */
import { NEWLINE } from "./file-io.ts";
import { JournalError } from "./journal-error.ts";

const VERSION = 2;
const VERSION_1_HEADER = '{"format":"gossip-glomers-journal","version":1}\n';
const VERSION_PATTERN = /^\{"format":"gossip-glomers-journal","version":(\d+)\b/;

/**
 * The file's last byte, which the next line overwrites. Without it, a file that has lost whole lines at its end
 * would look intact. It is a space, so that tools for JSON ignore it.
 */
export const END_MARKER = " ";

/** Records share a line up to this size. A larger record gets a line of its own. */
const MAX_SHARED_LINE_CHARS = 2 ** 20;

/** The length of the field that ends a line. It has a fixed width, so that it is found without parsing. */
const CHECKSUM_BYTES = ',"crc32":"00000000"}'.length;
const LINE_END_PATTERN = /,"line":(\d+),"crc32":"\w{8}"\}\n$/;
const MAX_LINE_END_BYTES = 64;

/** The `name` that a program has given to `runNode`, or null if it has given none. */
export type ProgramName = string | null;

export interface ParsedJournal {
  readonly program: ProgramName;
  readonly records: unknown[];
  /** The number of intact lines, including the header. */
  readonly lineCount: number;
  /** The positions between which the intact lines of records lie. */
  readonly start: number;
  readonly end: number;
  /** What follows those lines, unless the file ends properly. It is empty if only the end marker is missing. */
  readonly tornBytes: Buffer | undefined;
}

export function formatHeader(program: ProgramName): string {
  return `${JSON.stringify({ format: "gossip-glomers-journal", version: VERSION, program })}\n`;
}

/** Divides records, given as JSON texts, among lines. */
export function* groupIntoLines(records: readonly string[]): Generator<string[]> {
  let group: string[] = [];
  let charCount = 0;
  for (const record of records) {
    if (group.length > 0 && charCount + record.length > MAX_SHARED_LINE_CHARS) {
      yield group;
      group = [];
      charCount = 0;
    }
    group.push(record);
    charCount += record.length;
  }
  if (group.length > 0) yield group;
}

/** @param records JSON texts */
export function formatLine(records: readonly string[], lineNumber: number): string {
  const checked = `{"records":[${records.join()}]${formatLineNumber(lineNumber)}`;
  return `${checked}${formatChecksum(checked)}\n`;
}

/** @throws {JournalError} if the file has another format or version, or damage that a crash cannot explain */
export function parseJournal(lines: IteratorObject<Buffer, undefined>, path: string): ParsedJournal {
  const header = lines.next().value ?? Buffer.alloc(0);
  const { program, endMarker } = parseHeader(header.toString(), path);
  const records: unknown[] = [];
  let lineCount = 1;
  let end = header.length;
  let tail = Buffer.alloc(0);
  for (const line of lines) {
    if (line.at(-1) !== NEWLINE || !isIntact(line.subarray(0, -1), lineCount + 1)) {
      // Two more lines suffice to show that the tail is more than one write.
      tail = Buffer.concat([line, ...lines.take(2)]);
      break;
    }
    for (const record of JSON.parse(line.toString()).records) records.push(record);
    lineCount += 1;
    end += line.length;
  }
  const endsProperly = tail.equals(Buffer.from(endMarker));
  if (!endsProperly && !mayBeTornWrite(tail, lineCount + 1)) {
    const advice = "Restore the file, or delete that line and all later ones to start without their records.";
    throw new JournalError(path, `is damaged in line ${lineCount + 1}. ${advice}`);
  }
  const tornBytes = endsProperly ? undefined : tail;
  return { program, records, lineCount, start: header.length, end, tornBytes };
}

/** A crash cannot tear the header, because a file gets its name only once it is synced. */
function parseHeader(header: string, path: string): { program: ProgramName; endMarker: string } {
  if (header === VERSION_1_HEADER) return { program: null, endMarker: "" };
  const version = Number(VERSION_PATTERN.exec(header)?.[1]);
  if (version > VERSION) {
    const problem = `has format version ${version}, but this release reads only versions up to ${VERSION}.`;
    throw new JournalError(path, `${problem} Upgrade @gossip-glomers/protocol.`);
  }
  const program = parseProgram(header);
  if (header === formatHeader(program)) return { program, endMarker: END_MARKER };
  throw new JournalError(
    path,
    "is damaged in line 1. Restore the file, or move it away to start without it.",
  );
}

function parseProgram(header: string): ProgramName {
  try {
    const { program } = JSON.parse(header);
    return typeof program === "string" ? program : null;
  } catch {
    return null;
  }
}

/**
 * Whether a crash can leave `tail` while it writes one line and the end marker. The write may end early, and
 * any of its sectors may keep their old content: zeros, which JSON never contains, or the previous end marker.
 */
function mayBeTornWrite(tail: Buffer, lineNumber: number): boolean {
  const line = tail.subarray(0, tail.indexOf(NEWLINE) + 1);
  if (line.length === 0) return !hasDamagedNewline(tail, lineNumber);
  if (tail.length > line.length + END_MARKER.length) return false;
  // Another number shows that the damage has joined several lines.
  const foundNumber = LINE_END_PATTERN.exec(line.subarray(-MAX_LINE_END_BYTES).toString("latin1"))?.[1];
  if (foundNumber !== undefined && Number(foundNumber) !== lineNumber) return false;
  return line.includes(0) || line.indexOf(END_MARKER) === 0;
}

/** Whether `tail` is an intact line, except that its newline has turned into a byte other than zero. */
function hasDamagedNewline(tail: Buffer, lineNumber: number): boolean {
  const newlinePositions = [-1, -1 - END_MARKER.length];
  return newlinePositions.some((at) => tail.at(at) !== 0 && isIntact(tail.subarray(0, at), lineNumber));
}

/** @param line without its newline */
function isIntact(line: Buffer, lineNumber: number): boolean {
  const checked = line.subarray(0, -CHECKSUM_BYTES);
  // The number exposes lines that are missing, repeated or moved.
  return endsWith(checked, formatLineNumber(lineNumber)) && endsWith(line, formatChecksum(checked));
}

function formatLineNumber(lineNumber: number): string {
  return `,"line":${lineNumber}`;
}

/** Loaded on first use, so that a node without a journal does not pay for it at startup. */
let zlib: typeof import("node:zlib") | undefined;

function formatChecksum(checked: string | Buffer): string {
  zlib ??= process.getBuiltinModule("node:zlib");
  return `,"crc32":"${zlib.crc32(checked).toString(16).padStart(8, "0")}"}`;
}

function endsWith(bytes: Buffer, asciiSuffix: string): boolean {
  return bytes.toString("latin1", Math.max(0, bytes.length - asciiSuffix.length)) === asciiSuffix;
}
