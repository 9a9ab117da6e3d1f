/** Quotes the end of the nodes' stderr, which often names the cause of a failure. */
import { removeColours } from "@gossip-glomers/diagnostics";
import type { CheckedRun } from "@gossip-glomers/engine/stored";
import { pluralize } from "../format.ts";
import { quoteLine } from "./escape.ts";
import { renderField } from "./text.ts";

/** All nodes run the same program, so quoting more of them rarely helps. */
const MAX_QUOTED_NODES = 3;

/**
 * Detects a logged message by its `type` field, even with escaped quotes. Go's library logs every message
 * that it handles.
 */
const MESSAGE_TYPE_FIELD = /"type\\?":/;
const FAILURE_WORD = /error|exception|panic|fail/i;

interface LogLine {
  readonly node: string;
  readonly text: string;
  readonly lineCount: number;
}

/** Renders each node's last line, unless it is uninformative or a repeat. Returns at most one paragraph. */
export function renderStderr({
  nodeLogs,
  nodeLogLengths,
}: Pick<CheckedRun, "nodeLogs" | "nodeLogLengths">): readonly string[] {
  const linesByText = new Map<string, LogLine>();
  for (const [node, log] of nodeLogs) {
    const text = removeColours(log.findLast((line) => line.trim() !== "") ?? "");
    if (!isInformative(text) || linesByText.has(text)) continue;
    linesByText.set(text, { node, text, lineCount: nodeLogLengths?.get(node) ?? log.length });
  }
  const lines = [...linesByText.values()];
  const fields = lines.slice(0, MAX_QUOTED_NODES).map(describeLine);
  const omittedCount = lines.length - fields.length;
  if (omittedCount > 0) fields.push(`${pluralize(omittedCount, "more node")} wrote other lines`);
  return fields.length === 0 ? [] : [fields.map((field) => renderField("Stderr", field)).join("\n")];
}

/**
 * Returns false for bare punctuation such as `}`. Also rejects lines that only log a message, because the
 * trace already shows messages.
 */
function isInformative(line: string): boolean {
  if (!MESSAGE_TYPE_FIELD.test(line)) return /[\p{L}\p{N}]/u.test(line);
  const [textBeforeMessage = ""] = line.split("{", 1);
  return FAILURE_WORD.test(textBeforeMessage);
}

function describeLine({ node, text, lineCount }: LogLine): string {
  const source = lineCount === 1 ? node : `${node}, the last of ${lineCount} lines`;
  return `${source}: ${quoteLine(text)}`;
}
