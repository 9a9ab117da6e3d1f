import { type Operation, type OperationType, readEdn } from "@gossip-glomers/trace";

/**
 * Parses lines of process, type, function and value, such as `0 invoke read nil`. The word `final` after the
 * value marks a final read. Operations are one millisecond apart.
 */
export function historyOf(lines: string): readonly Operation[] {
  return lines
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "")
    .map((line, index): Operation => {
      const [process = "", type = "", f = ""] = line.split(/\s+/);
      const rest = line.replace(/^\S+\s+\S+\s+\S+\s*/, "");
      const final = / final$/.test(rest);
      return {
        index,
        time: index * 1_000_000,
        type: parseType(type),
        process: process === "nemesis" ? process : Number(process),
        f,
        value: readEdn(rest.replace(/ final$/, "") || "nil"),
        ...(final ? { final } : {}),
      };
    });
}

function parseType(text: string): OperationType {
  if (text === "invoke" || text === "ok" || text === "fail" || text === "info") return text;
  throw new Error(`historyOf: ${text} is not an operation type; use invoke, ok, fail or info`);
}
