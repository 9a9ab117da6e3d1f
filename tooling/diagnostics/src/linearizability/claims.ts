/** What is claimed of registers, and the words for it. See claims.ts. Values are texts, as a sentence has them. */

import { listNodes, nameOrIt } from "../wording/english.ts";
import type { Phrase, Renderer } from "../wording/phrase.ts";

/** What a node did for a client. */
export interface Done {
  readonly node: string;
  readonly f: string;
  /** What a read answered or a cas changed; null for a write. */
  readonly found: string | null;
  /** What a write or a cas put there; null for a read. */
  readonly made: string | null;
}

interface WrongAnswer {
  readonly key: string;
  readonly wrong: Done;
}

export type CasScope = "from-zero" | "to-itself" | "all";

const CAS_SCOPES: { readonly [scope in CasScope]: string } = {
  "from-zero": "from 0",
  "to-itself": "from a value to itself",
  all: "from any value",
};

interface RefusedYetDoneParams {
  readonly node: string;
  readonly wish: Phrase;
  readonly isSeen: boolean;
}

export const REGISTER_CLAIMS = {
  "no-order": ({ wrong, other, key }: WrongAnswer & { readonly other: Done }): string =>
    wrong.f === "cas" && other.f === "cas" && other.found === wrong.found
      ? `Two changes of key ${key} from the same ${wrong.found} were confirmed, to ${other.made} and ${wrong.made}.`
      : `${did(wrong, key)} after ${wrong.f === "cas" ? asked(other).replace("a cas", "one") : asked(other)}.`,
  "never-written": ({ wrong, key, isRefused }: WrongAnswer & { readonly isRefused: boolean }): string =>
    `${did(wrong, key)}, ${isRefused ? `though each earlier ${wrong.found} was refused` : `but nobody had written ${wrong.found} there`}.`,
  "no-order-at-all": ({ wrong, key }: WrongAnswer): string =>
    `${did(wrong, key)}, which contradicts other answers about it.`,
  "no-order-of-several": (p: { count: number; key: string }): string =>
    `These ${p.count} answers about key ${p.key} cannot all be right.`,
  "did-in-turn": ({ deeds }: { readonly deeds: readonly Done[] }): string =>
    `Clients got ok for ${deeds.slice(0, -1).map(asked).join(", ")} and ${deeds.slice(-1).map(asked)}, but no order fits both their results and their times.`,
  "nobody-wrote-it-again": (p: { content: string }): string =>
    `No change to ${p.content} was confirmed in between.`,
  "asked-before": (p: { node: string; content: string; service: string }): string =>
    `${p.node} got ${p.content} from ${p.service}, but had asked for it before this read arrived.`,

  "never-refused": (c: { count: number; scope: CasScope }): string =>
    `${c.count} changes ${CAS_SCOPES[c.scope]} were confirmed, and not one got error 22.`,
  "confirmed-meanwhile": (p: { before: string; node: string; other: string; content: string }): string =>
    `While a cas from ${p.before} was pending at ${p.node}, ${nameOrIt(p.other, p.node)} confirmed a change to ${p.content}. Then ${p.node} confirmed the cas, too.`,

  "answered-alone": (p: { text: string; node: string }): string =>
    `While it handled the ${p.text}, ${p.node} made no round trip to another node.`,
  "sent-nothing-since": (p: { from: string; to: string; key: string; content: string }): string =>
    `${p.from} had not told ${p.to} that key ${p.key} was now ${p.content}.`,
  "told-too-late-for-it": (p: { from: string; name: string; to: string }): string =>
    `${p.from}'s "${p.name}" reached ${p.to} only after the client's request.`,
  "lost-on-its-way-to-it": (p: { from: string; name: string; to: string }): string =>
    `${p.from}'s "${p.name}" to ${p.to} was lost.`,
  "two-owners": (p: { nodes: readonly string[]; key: string }): string =>
    `Nodes pass requests on to each other, but ${listNodes(p.nodes)} each confirmed a change of key ${p.key} alone.`,

  "sent-it-again": (p: { node: string; client: string; content: string; other: string }): string =>
    `${p.node} sent ${p.client}'s change to ${p.content} to ${nameOrIt(p.other, p.node)} more than once.`,

  "read-back": (p: { node: string; name: string; by: string }): string =>
    `Before it answered, ${p.node} changed ${p.name} and read it back, but ${nameOrIt(p.by, p.node)} had changed it again.`,
  "refused-yet-done": (c: RefusedYetDoneParams, renderer: Renderer): string =>
    `${c.node} refused to ${renderer.phrase(c.wish)}, but ${c.isSeen ? "that value appeared" : "the change was accepted"}.`,
  "another-did-it": (p: { number: number; node: string; other: string }): string =>
    `Its error ${p.number} promises that nothing changed, but ${p.node} had already sent the change to ${nameOrIt(p.other, p.node)}.`,
  "did-it-once": (p: { node: string; other: string }): string =>
    `${p.node} asked ${nameOrIt(p.other, p.node)} more than once, and ${nameOrIt(p.other, p.node)} replied both with and without an error.`,
} as const;

/** Who confirms a change need not have made it. */
function asked({ f, found, made }: Done): string {
  if (f === "read") return `a read of ${found}`;
  return f === "write" ? `a write of ${made}` : `a cas from ${found} to ${made}`;
}

function did({ node, f, found, made }: Done, key: string): string {
  if (f === "read") return `${node} read ${found} from key ${key}`;
  if (f === "write") return `${node} wrote ${made} to key ${key}`;
  return `${node} ${node.startsWith("n") ? "confirmed" : "made"} a cas of key ${key} from ${found}`;
}
