/** Parses the offending output line that a node fault records. */
import { type ExactJson, readExactJson } from "@gossip-glomers/trace";

/** Returns null if the line is not valid JSON, as happens when a long one was truncated for the trace. */
export function readQuotedMessage(line: string): ExactJson {
  try {
    return readExactJson(line);
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}
