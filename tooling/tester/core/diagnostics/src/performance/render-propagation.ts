/**
 * Renders a `Propagation` as text. Avoids `render`, because that imports the full wording table. Every HTML
 * report embeds this code, and the table would make a small report 50% larger.
 */

import type { Renderer } from "../wording/params.ts";
import { type Phrase, unnest } from "../wording/phrase.ts";
import { PERFORMANCE_WORDING } from "../wording/phrases/performance.ts";
import { describePropagation, type Propagation } from "./propagation.ts";

const renderer: Renderer = { phrase: (nested) => renderPhrase(unnest(nested)), value: ({ edn }) => edn };

export function renderPropagation(propagation: Propagation): string {
  return renderPhrase(describePropagation(propagation));
}

function renderPhrase({ id, params }: Phrase): string {
  switch (id) {
    case "propagation":
      return PERFORMANCE_WORDING[id](params, renderer);
    case "delay-hops":
      return PERFORMANCE_WORDING[id](params);
    case "delay-drops":
      return PERFORMANCE_WORDING[id](params);
    case "delay-wait":
      return PERFORMANCE_WORDING[id](params);
    default:
      throw new Error(`${id} is not a phrase of a propagation`);
  }
}
