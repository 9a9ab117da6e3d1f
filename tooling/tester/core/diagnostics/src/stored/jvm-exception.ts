/**
 * Summarises an exception in Jepsen's or Maelstrom's own code. Omits Clojure syntax, which users need not
 * know.
 */
import { firstWords } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

const MAX_REASON_WORDS = 20;

/** Jepsen runs each checker in a future, and the future wraps any error in an `ExecutionException`. */
const WRAPPERS = /^(java\.util\.concurrent\.ExecutionException: )+/;
const CLASS_AND_MESSAGE = /^(?:[\w$]+\.)*([\w$]*)(?:: (?:Assert failed: )?)?(.*)/;
/** Matches a Clojure name, keyword or namespaced function. */
const CLOJURE = /clojure|throw\+|(^|[\s([{]):\w|^\(|\bjepsen\.[\w.-]+\//;
/** Strips the OS error text, which differs between Java versions. */
const START_ERROR = /^(Cannot run program "[^"]*").*/;

/** Returns the exception's message, or just its class name if the message contains Jepsen internals. */
export function summarizeException(exception: string): string {
  const [firstLine = ""] = exception.trim().split("\n", 1);
  const [, name = "", text = ""] = CLASS_AND_MESSAGE.exec(firstLine.replace(WRAPPERS, "")) ?? [];
  const message = firstWords(text.replace(START_ERROR, "$1").replace(/\.$/, ""), MAX_REASON_WORDS);
  if (name === "ExceptionInfo") return cutAtClojure(message) || name;
  return message === "" || CLOJURE.test(text) ? name : `${name}: ${message}`;
}

/**
 * Truncates an `ExceptionInfo` message where Clojure syntax begins. For other exceptions we show the class
 * name instead, but Jepsen and Maelstrom use this class for everything.
 */
function cutAtClojure(message: string): string {
  const words = message.split(" ");
  const end = words.findIndex((word) => CLOJURE.test(word));
  if (end < 0) return message;
  return end === 0 ? "" : `${words.slice(0, end).join(" ")}…`;
}

const MISSING_TOOL = /Cannot run program "(git|dot)"/;

/** Returns null unless the exception is one of the common ones. */
export function adviseOnException(exception: string): Phrase | null {
  if (exception.includes("OutOfMemoryError")) return phrase("advice-enlarge-heap");
  const tool = /gnuplot/i.test(exception) ? "gnuplot" : MISSING_TOOL.exec(exception)?.[1];
  if (tool === undefined) return null;
  return phrase("advice-install-tool", { tool: tool === "dot" ? "Graphviz" : tool });
}

/**
 * Says which exception ended the analysis of a stored run, and what to do about it.
 *
 * @param checker - its path in results.edn, or null if the whole analysis failed
 */
export function describeFailedAnalysis(checker: string | null, exception: string): readonly Phrase[] {
  const failure = phrase("analysis-threw", { checker, text: summarizeException(exception) });
  const advice = adviseOnException(exception.trim().split("\n", 1).join(""));
  return advice === null ? [failure] : [failure, advice];
}
