/** Advice and steps about echoes. They need no proof. */
import type { Operand, Phrase, Renderer } from "../wording/phrase.ts";
import { formatEcho } from "./claims.ts";

interface RefusalParams {
  /** Null if the node did not reply. */
  readonly refusal: Phrase | null;
}

export const ECHO_WORDING = {
  "error-is-not-an-echo": (p: RefusalParams, renderer: Renderer): string =>
    `It ${p.refusal === null ? "did not reply" : renderer.phrase(p.refusal)}. An error does not count as an echo.`,
  "step-echoes": (p: { node: string | null; echo: Operand }, renderer: Renderer): string =>
    `${p.node ?? "the node"} echoes ${formatEcho(p.echo, renderer)}`,
} as const;
