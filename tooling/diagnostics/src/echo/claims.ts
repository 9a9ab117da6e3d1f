/** Claims about echoes. Their proofs are in test/proofs/echo.ts. */
import { firstWords } from "../wording/excerpts.ts";
import type { HistoryValue, Operand, Renderer } from "../wording/phrase.ts";

interface EchoRequestParams {
  /** Null if the run has no trace. */
  readonly node: string | null;
  /** The text that the client sent. */
  readonly text: HistoryValue;
}

export const ECHO_CLAIMS = {
  "echo-mismatch": (p: EchoRequestParams & { readonly echo: Operand }, renderer: Renderer): string =>
    `${p.node ?? "A node"} echoed ${formatEcho(p.text, renderer)} as ${formatEcho(p.echo, renderer)}.`,
  "echo-refused": (p: EchoRequestParams, renderer: Renderer): string =>
    `${p.node ?? "A node"} refused to echo ${formatEcho(p.text, renderer)}.`,
} as const;

/** Clients send three words, so one more shows a difference at the end. */
const MAX_ECHO_WORDS = 4;

/** @param echo a string is JSON that the node wrote */
export function formatEcho(echo: Operand, renderer: Renderer): string {
  return firstWords(typeof echo === "string" ? echo : renderer.value(echo), MAX_ECHO_WORDS);
}
