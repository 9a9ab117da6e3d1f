/** Searches the source for the lines that register the handler of a message type. */
import type { SourceFile, SourceLocation } from "@gossip-glomers/trace";
import { detectLanguage, tokenize } from "./tokens.ts";

/**
 * Matches the name before the type in `n.Handle("echo", …)`, `@node.on("echo")` and `handlers["echo"] = …`.
 */
const REGISTRY = /^on$|handle|register/i;

export function findRegistrations(type: string, sources: readonly SourceFile[]): SourceLocation[] {
  const literals = [`"${type}"`, `'${type}'`];
  const found: SourceLocation[] = [];
  for (const { file, text } of sources) {
    if (!literals.some((literal) => text.includes(literal))) continue;
    const tokens = tokenize(text, detectLanguage(file));
    for (const [index, token] of tokens.entries()) {
      if (!literals.includes(token.text)) continue;
      const bracket = tokens[index - 1]?.text ?? "";
      const name = tokens[index - 2];
      if (name === undefined || !REGISTRY.test(name.text)) continue;
      if (bracket === "(" || bracket === "[") found.push({ file, line: name.line });
    }
  }
  return found;
}
