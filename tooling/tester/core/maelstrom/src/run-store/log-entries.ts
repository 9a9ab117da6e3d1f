/**
 * Splits Jepsen's log into entries. The log goes to `jepsen.log` and to the console, in these layouts:
 *
 *     2023-02-25 21:15:31,337{GMT}⇥WARN⇥[n1 stdout] maelstrom.process: Error!        jepsen.log
 *     WARN [2023-02-25 21:15:31,337] n1 stdout - maelstrom.process Error!             console
 *     21:15:29.491 [main] INFO jepsen.cli - Test options:                             console, at startup
 */

export interface LogEntry {
  /** In milliseconds. Only differences are meaningful, because the log's time zone is unknown. */
  readonly at: number | null;
  readonly level: string;
  readonly thread: string;
  readonly logger: string;
  /** Includes continuation lines, but not the frames of a stack trace. */
  readonly message: string;
  /** The methods in the first frames of its stack trace, innermost first. */
  readonly frames: readonly string[];
}

const TIME = String.raw`(?<at>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3})`;

const FILE_LAYOUT = new RegExp(
  String.raw`^(?:${TIME}\{GMT\}\t)?(?<level>[A-Z]+)\t\[(?<thread>[^\]]*)\] (?<logger>[\w.$-]+): ?(?<message>.*)$`,
);
const CONSOLE_LAYOUT = new RegExp(
  String.raw`^(?<level>[A-Z]+) \[${TIME}\] (?<thread>.*?) - (?<logger>[a-z][\w.$-]*) ?(?<message>.*)$`,
);
const STARTUP_LAYOUT =
  /^\d\d:\d\d:\d\d\.\d{3} \[(?<thread>[^\]]*)\] (?<level>[A-Z]+) +(?<logger>[\w.$-]+) - (?<message>.*)$/;

const LAYOUTS: readonly RegExp[] = [FILE_LAYOUT, CONSOLE_LAYOUT, STARTUP_LAYOUT];

type EntryStart = Omit<LogEntry, "frames">;

/** Parses the first line of an entry. Returns null for any other line. */
export function parseEntryStart(line: string, layouts: readonly RegExp[] = LAYOUTS): EntryStart | null {
  for (const layout of layouts) {
    const groups = layout.exec(line)?.groups;
    if (groups === undefined) continue;
    const { at, level = "", thread = "", logger = "", message = "" } = groups;
    return { at: at === undefined ? null : parseTimestamp(at), level, thread, logger, message };
  }
  return null;
}

/**
 * Once an entry reaches this size, its remaining lines are dropped. Entries can be large, because a crash
 * quotes 64 lines of a node's output.
 */
const MAX_ENTRY_CHARS = 2 ** 22;
const MAX_FRAMES = 32;

const STACK_FRAME = /^\s+at ([\w.$/<>-]+)\(/;
const OMITTED_FRAMES = /^\s*\.\.\. \d+ (?:common frames omitted|more)$/;

/** The line after this marker is a node's output, even if it looks like a log entry or stack frame. */
const BEFORE_QUOTED_LINE = "which was not well-formed JSON:";

/** Parses a whole log. Lines before the first entry, such as JVM warnings, are skipped. */
export function* parseLog(lines: Iterable<string>): Iterable<LogEntry> {
  let layouts = LAYOUTS;
  let head: EntryStart | null = null;
  let message = "";
  let frames: string[] = [];
  let isQuoted = false;
  for (const rawLine of lines) {
    const line = rawLine.endsWith("\r") ? rawLine.slice(0, -1) : rawLine;
    const next: EntryStart | null = isQuoted ? null : parseEntryStart(line, layouts);
    if (next === null) {
      const frame = isQuoted ? undefined : STACK_FRAME.exec(line)?.[1];
      const isText = isQuoted || (frame === undefined && !OMITTED_FRAMES.test(line));
      if (frame !== undefined && frames.length < MAX_FRAMES) frames.push(frame);
      if (isText && message.length < MAX_ENTRY_CHARS) message += `\n${line}`;
      isQuoted = !isQuoted && line.endsWith(BEFORE_QUOTED_LINE);
      continue;
    }
    if (head !== null) yield { ...head, message: message.trimEnd(), frames };
    // If the first entry uses `FILE_LAYOUT`, accept only that layout from now on. Lines in other layouts are
    // quoted node output, since a node may use the same logger as Jepsen.
    else if (FILE_LAYOUT.test(line)) layouts = [FILE_LAYOUT];
    head = next;
    message = next.message;
    frames = [];
  }
  if (head !== null) yield { ...head, message: message.trimEnd(), frames };
}

function parseTimestamp(text: string): number {
  return Date.parse(`${text.replace(" ", "T").replace(",", ".")}Z`);
}
