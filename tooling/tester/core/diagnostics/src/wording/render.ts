/** Turns phrases into text. No other file reads the wording table. */
import { type Datum, readEdn } from "@gossip-glomers/trace";
import type { Renderer } from "./params.ts";
import { listPhrases, type Params, type Phrase, type PhraseId, type PhraseOf, unnest } from "./phrase.ts";
import { WORDING } from "./table.ts";

/** A fixed text, or a function of the params. */
type Entry<Id extends PhraseId> = string | ((params: Params[Id], renderer: Renderer) => string);

/** Other wording for some ids. An empty string leaves the phrase out. */
export type Overrides = { readonly [Id in PhraseId]?: Entry<Id> };

export interface RenderOptions {
  readonly overrides?: Overrides;
  /** Prints a value from the history. The default is JSON if a node wrote it, and otherwise EDN. */
  readonly formatValue?: (value: Datum) => string;
}

/** Renders one phrase, or several with a space between them. */
export function render(phrases: Phrase | readonly Phrase[], options: RenderOptions = {}): string {
  const { overrides = {}, formatValue } = options;
  const renderer: Renderer = {
    phrase: (nested) => renderPhrase(unnest(nested), overrides, renderer),
    value: ({ edn, json }) => (formatValue === undefined ? (json ?? edn) : formatValue(readEdn(edn))),
  };
  return listPhrases(phrases)
    .map(renderer.phrase)
    .filter((text) => text !== "")
    .join(" ");
}

function renderPhrase<Id extends PhraseId>(
  { id, params }: PhraseOf<Id>,
  overrides: Overrides,
  renderer: Renderer,
): string {
  const table: { readonly [Each in PhraseId]: Entry<Each> } = WORDING;
  const entry: Entry<Id> = overrides[id] ?? table[id];
  return typeof entry === "string" ? entry : entry(params, renderer);
}
