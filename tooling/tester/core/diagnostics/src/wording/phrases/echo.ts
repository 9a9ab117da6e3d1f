/** The facts, advice and steps about echoes. */

import { firstWords } from "../excerpts.ts";
import type { HistoryValue, NestedPhrase, Operand, Renderer } from "../params.ts";

interface RefusalParams {
  /** Null if the node did not reply. */
  readonly refusal: NestedPhrase | null;
}

interface EchoRequestParams {
  /** Null if the run has no trace. */
  readonly node: string | null;
  /** The text that the client sent. */
  readonly text: HistoryValue;
}

export const ECHO_WORDING = {
  "echo-mismatch": (p: EchoRequestParams & { readonly echo: Operand }, renderer: Renderer): string =>
    `Wrong echo from ${p.node ?? "a node"}: expected ${formatEcho(p.text, renderer)}, got ${formatEcho(p.echo, renderer)}.`,
  "echo-refused": (p: EchoRequestParams, renderer: Renderer): string =>
    `${p.node ?? "A node"} failed to echo ${formatEcho(p.text, renderer)}.`,

  "error-is-not-an-echo": (p: RefusalParams, renderer: Renderer): string =>
    `It ${p.refusal === null ? "did not reply" : renderer.phrase(p.refusal)}. An error does not count as an echo.`,
  "step-echoes": (p: { node: string | null; echo: Operand }, renderer: Renderer): string =>
    `${p.node ?? "the node"} echoes ${formatEcho(p.echo, renderer)}`,
} as const;

/** Clients send three words. Quoting four shows whether the node appended any text. */
const MAX_ECHO_WORDS = 4;

/** @param echo a value to format, or a string containing the node's raw JSON */
function formatEcho(echo: Operand, renderer: Renderer): string {
  return firstWords(typeof echo === "string" ? echo : renderer.value(echo), MAX_ECHO_WORDS);
}
