/**
 * Phrases: everything that a finding says, as `{ id, params }`.
 *
 * The types are derived from the wording table (table.ts), so an unknown id or a wrong param does not
 * compile.
 *
 * `--json` prints phrases, so params are plain JSON. Text that a node or a client wrote is always a param.
 */
import {
  type Datum,
  type ExactJson,
  printEdn,
  printExactJson,
  type Run,
  wireJson,
} from "@gossip-glomers/trace";
import type { BodyValue, HistoryValue, NestedPhrase, Operand } from "./params.ts";
import type { Wording } from "./table.ts";

export type PhraseId = keyof Wording;

/**
 * Maps each phrase id to its params type, taken from the wording function's first argument. A constant string
 * has no params.
 */
export type Params = {
  readonly [Id in PhraseId]: Wording[Id] extends (params: infer Declared, renderer: never) => string
    ? Declared
    : Record<never, never>;
};

/** A union of the phrase types for `Ids`, discriminated by `id`. */
export type PhraseOf<Ids extends PhraseId> = {
  readonly [Id in Ids]: { readonly id: Id; readonly params: Params[Id] };
}[Ids];

/** A sentence, or a part of one, as plain JSON. Its params may contain other phrases. */
export type Phrase = PhraseOf<PhraseId>;

/** The arguments to `phrase` after the id: `[params]`, or `[]` if the phrase takes no params. */
type ParamsArgument<Id extends PhraseId> = [keyof Params[Id]] extends [never] ? [] : [params: Params[Id]];

/** `phrase("step-confirms", { node: "n0" })` renders as "n0 replies ok". */
export function phrase<Id extends PhraseId>(id: Id, ...params: ParamsArgument<Id>): PhraseOf<Id>;
export function phrase(id: PhraseId, params: unknown = {}): { id: PhraseId; params: unknown } {
  return { id, params };
}

/** Casts a nested phrase back to `Phrase`, so that its id narrows its params. */
export function unnest(nested: NestedPhrase): Phrase {
  return nested as Phrase;
}

/** A suggestion: one phrase, or several that are shown or left out together. */
export type Advice = Phrase | readonly Phrase[];

/** Whether the phrase gives advice, rather than stating a fact about the run. */
export function isAdvice({ id }: Phrase): boolean {
  return id.startsWith("advice-");
}

export function listPhrases(advice: Advice | undefined): readonly Phrase[] {
  if (advice === undefined) return [];
  return "id" in advice ? [advice] : advice;
}

/** Concatenates phrases and lists of phrases, skipping those that are absent. */
export function joinPhrases(...groups: readonly (Advice | undefined)[]): readonly Phrase[] {
  return groups.flatMap(listPhrases);
}

export function historyValue(datum: Datum): HistoryValue {
  return { edn: printEdn(datum) };
}

/**
 * Converts a value from a reply to a phrase param. If the run has a trace, the value is printed as JSON, to
 * match the node's output.
 */
export function nodeValue({ events }: Run, datum: Datum): HistoryValue {
  const edn = printEdn(datum);
  const json = events.length === 0 ? edn : printExactJson(wireJson(datum));
  return json === edn ? { edn } : { edn, json };
}

export function operand(datum: Datum | undefined): Operand {
  return typeof datum === "string" ? datum : historyValue(datum ?? null);
}

export function bodyValue(value: ExactJson | undefined): BodyValue {
  return { json: printExactJson(value ?? null) };
}
