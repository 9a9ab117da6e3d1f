/**
 * Parses stack frames, and classifies each as user, helper or library code. The bug is rarely in a library or
 * in the helper that `glomers new` generates, so reports use the innermost frame outside both.
 */
import { parseFileAndLine, parseStackFrame } from "@gossip-glomers/trace";

export interface Frame {
  /**
   * The path as printed, without `file://`. JVM frames have no path, so we build one from the package name:
   * `app/Node.java`.
   */
  readonly file: string;
  readonly line: number;
}

export interface PrintedFrame extends Frame {
  readonly owner: "user" | "helper" | "library";
  /** The indexes of the lines that make up the frame. */
  readonly indexes: readonly number[];
  readonly source?: string;
}

export interface FrameFormat {
  /** Parses a frame's location line. Returns null for any other line. */
  readonly readLocation: (text: string) => Frame | null;
  /** Set if the function is named on the line above the location. */
  readonly hasFunctionAbove?: true;
  /**
   * `library` and `helper` are matched against the frame's text: the function line, if any, then a newline
   * and the location line.
   */
  readonly library: RegExp;
  readonly helper?: RegExp;
}

/** Go's standard library is recognised by import path, because GOROOT can be anywhere. */
const GO_STANDARD_PACKAGES =
  `bufio bytes cmp compress container context crypto encoding errors expvar flag fmt hash
  internal io iter log maps math net os panic path reflect regexp runtime slices sort strconv strings sync syscall text
  time unicode unique`.replace(/\s+/g, "|");

/** JVM frames have no paths, so libraries are recognised by package. */
const JVM_LIBRARY_PACKAGES =
  `java javax jakarta jdk sun kotlin kotlinx scala clojure akka reactor com.sun com.fasterxml
  tools.jackson com.google com.eclipsesource com.alibaba com.squareup io.netty io.vertx io.reactivex org.apache org.json
  org.slf4j org.springframework`.replace(/\s+/g, "|");

/**
 * Also matches our own packages, because they are outside node_modules in a clone of this repository. In
 * stored runs, any package of the tester may appear directly under `tooling/`.
 */
const JAVASCRIPT_LIBRARY_FOLDERS =
  "node_modules|vendor|packages/(protocol|kv-client)|tooling/([a-z]+|tester(/[a-z]+)+)/dist";

/** Matches the `file:line` that Node prints above an error. A syntax error has no other location. */
const BARE_LOCATION = /^(file:\/\/)?\/.*\.[cm]?[jt]s:\d+$/;

type Runtime = "go" | "rust" | "python" | "ruby" | "jvm" | "javascript";

export const FRAME_FORMATS: { readonly [runtime in Runtime]: FrameFormat } = {
  // main.(*server).handleSend(…)
  //     /home/me/kafka/main.go:55 +0x1f
  go: {
    readLocation: matchLocation(/^\t(?<file>.+\.go):(?<line>\d+)/),
    hasFunctionAbove: true,
    library: new RegExp(`^(created by )?(${GO_STANDARD_PACKAGES})[./(]|/pkg/mod/|\\svendor/|/vendor/|@v\\d`),
    helper: /^(created by )?[^\s(]*\/maelstrom(\/demo\/go)?\./,
  },
  //    6: node::main
  //              at ./src/main.rs:4:11
  // The template's helper is the library of the crate `node`. In any other crate, lib.rs is user code.
  rust: {
    readLocation: matchLocation(/(^\s+| panicked )at ('.*', )?(?<file>.+?\.rs):(?<line>\d+)/),
    hasFunctionAbove: true,
    library:
      /[\\/](rustc|\.cargo|\.rustup|cargo[\\/](registry|git)|registry[\\/]src)[\\/]|[\s\\/]vendor[\\/]|at library\//,
    helper: /^\s*\d+: <?node::.*\n.*src[\\/]lib\.rs:/,
  },
  //   File "node.py", line 9, in handle
  python: {
    readLocation: matchLocation(/^ {2}File "(?<file>.+)", line (?<line>\d+)/),
    library:
      /[\\/]lib(64)?[\\/](python|pypy)\d|[\\/]Lib[\\/]|(site|dist)-packages|glomers_runner|["\\/]_?vendor[\\/]|"</,
    helper: /["\\/]maelstrom\.py"/,
  },
  //     from /home/me/node.rb:9:in `handle'
  ruby: {
    readLocation: matchLocation(/^(\tfrom )?(?<file>\S.*?):(?<line>\d+):(in [`']| syntax error)/),
    library: /^(\tfrom )?(<internal:|\(eval|(\S*\/)?(lib(64)?\/ruby|share\/ruby|gems|rubygems|vendor)\/)/,
    helper: /^(\tfrom )?([^:]*\/)?maelstrom\.rb:/,
  },
  //     at app.Node.handle(Node.java:31)
  jvm: {
    readLocation: matchLocation(
      /^\s+at ([^\s(]*\/)?(?<package>([^\s./]+\.)*)[^\s./]+\.[^\s.]+\((?<file>[^\s:]+):(?<line>\d+)\)/,
    ),
    library: new RegExp(`at ([^\\s(]*/)?(${JVM_LIBRARY_PACKAGES})\\.`),
  },
  //     at handle (/home/me/node.js:31:14)
  //     at async /home/me/node.js:31:14 {
  javascript: {
    readLocation: (text) => (BARE_LOCATION.test(text) ? parseFileAndLine(text) : parseStackFrame(text)),
    library: new RegExp(
      `[\\s(](node:|internal/|ext:|<anonymous>)|[\\s(\\\\/](${JAVASCRIPT_LIBRARY_FOLDERS})[\\\\/]`,
    ),
    helper: /[\s(\\/]maelstrom\.[cm]?[jt]s:/,
  },
};

/**
 * Longer lines are skipped. They are logged data rather than frames, and the regexes would take quadratic
 * time on them.
 */
const MAX_FRAME_CHARS = 1_000;

/** Returns the frames from line `start` to before line `end`, in the order in which they were printed. */
export function readFrames(
  format: FrameFormat,
  lines: readonly string[],
  start: number,
  end: number,
): readonly PrintedFrame[] {
  const frames: PrintedFrame[] = [];
  for (let index = start; index < end; index++) {
    const text = lines[index] ?? "";
    const location = text.length > MAX_FRAME_CHARS ? null : format.readLocation(text);
    if (location === null) continue;
    const indexes = format.hasFunctionAbove ? [index - 1, index] : [index];
    const owner = findOwner(format, indexes.map((printed) => lines[printed]).join("\n"));
    frames.push({ ...location, owner, indexes });
  }
  return frames;
}

export function findOwner({ library, helper }: FrameFormat, frame: string): PrintedFrame["owner"] {
  if (library.test(frame)) return "library";
  return helper?.test(frame) ? "helper" : "user";
}

/** @param pattern - has the groups `file` and `line`, and on the JVM `package` */
function matchLocation(pattern: RegExp): FrameFormat["readLocation"] {
  return (text) => {
    const groups = pattern.exec(text)?.groups;
    if (groups?.file === undefined) return null;
    const folders = (groups.package ?? "").replaceAll(".", "/");
    return { file: folders + groups.file, line: Number(groups.line) };
  };
}
