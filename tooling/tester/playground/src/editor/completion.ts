/** Autocompletes API names, workload names and request fields. */
import {
  type Completion,
  type CompletionContext,
  type CompletionResult,
  type CompletionSource,
  completeAnyWord,
  ifNotIn,
  snippetCompletion,
} from "@codemirror/autocomplete";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { workloadContracts } from "@gossip-glomers/protocol/internal";
import { REFERENCE, type ReferenceEntry } from "../lessons/reference.ts";
import { findRequestAt } from "./request-fields.ts";

/** The description of each field, by workload and type. The build inlines it (see `scripts/sources.ts`). */
declare const REQUEST_FIELDS: Readonly<Record<string, Readonly<Record<string, string>>>>;

/** The steps' workloads, by the names under which code imports them. */
const WORKLOADS: ReadonlyMap<string, WorkloadName> = new Map([
  ["echo", "echo"],
  ["uniqueIds", "unique-ids"],
  ["broadcast", "broadcast"],
  ["gCounter", "g-counter"],
  ["kafka", "kafka"],
  ["txnRwRegister", "txn-rw-register"],
]);

const REQUEST_TYPES: readonly ReferenceEntry[] = [...WORKLOADS].flatMap(([importName, workload]) =>
  Object.keys(workloadContracts[workload]).map((type) => ({
    name: `${importName}.${type}`,
    parameters: "",
    description: "A client request. Nodes can also send it to each other.",
  })),
);

const WORD = /^\w*$/;

/** In prose, Enter must start a new line, and not accept a completion. */
export const complete: CompletionSource = ifNotIn(["LineComment", "BlockComment", "String"], completeCode);

function completeCode(context: CompletionContext): CompletionResult | Promise<CompletionResult> | null {
  const fields = completeRequestField(context);
  if (fields !== null) return fields;
  const member = context.matchBefore(/(?:\bnode\.log|\w*)\.\w*/);
  if (member !== null) return completeMember(member.from, member.text, context.state.sliceDoc());
  const word = context.matchBefore(/\w+/);
  return word === null ? null : completeIdentifier(word.from, context);
}

function completeRequestField(context: CompletionContext): CompletionResult | null {
  const [importName = "", type] = findRequestAt(context.state, context.pos)?.split(".") ?? [];
  const fields = REQUEST_FIELDS[`${WORKLOADS.get(importName)}.${type}`];
  if (fields === undefined) return null;
  const options = Object.entries(fields).map(([label, info]) => ({ label, info }));
  return { from: context.matchBefore(/\w+/)?.from ?? context.pos, options, validFor: WORD };
}

/** @param text the expression before the cursor, such as `node.se` */
function completeMember(from: number, text: string, source: string): CompletionResult {
  const owner = text.slice(0, text.lastIndexOf("."));
  const prefix = listStoreVariables(source).includes(owner) ? "kv." : `${owner}.`;
  const options = [...REFERENCE, ...REQUEST_TYPES]
    .filter(({ name }) => name.startsWith(prefix))
    .map((entry) => createCompletion(entry, entry.name.slice(prefix.length)));
  return { from: from + owner.length + 1, options, validFor: WORD };
}

/**
 * Lists the variables that hold a key-value client, as in `const logs = linKv(node)`. The reference calls
 * them all `kv`.
 */
function listStoreVariables(source: string): readonly string[] {
  return Array.from(source.matchAll(/(\w+)\s*=\s*(?:seq|lin|lww)Kv\b/g), ([, name = ""]) => name);
}

/** Offers the importable names, followed by the other words in the document. */
async function completeIdentifier(from: number, context: CompletionContext): Promise<CompletionResult> {
  const functions = REFERENCE.filter(({ name }) => !name.includes("."));
  const options = functions.map((entry) => createCompletion(entry, entry.name));
  for (const label of WORKLOADS.keys()) {
    options.push({
      label,
      info: 'The request types of a workload. Import it from "@gossip-glomers/protocol".',
    });
  }
  const offered = new Set(options.map(({ label }) => label));
  const documentWords = (await completeAnyWord(context))?.options ?? [];
  options.push(...documentWords.filter(({ label }) => !offered.has(label)));
  return { from, options, validFor: WORD };
}

function createCompletion(entry: ReferenceEntry, label: string): Completion {
  const completion = { label, detail: entry.parameters, info: () => renderInfo(entry) };
  const takesArguments = entry.parameters !== "" && entry.parameters !== "()";
  // The snippet inserts the parentheses, and puts the cursor between them.
  return takesArguments ? snippetCompletion(`${label}(\${})`, completion) : completion;
}

function renderInfo({ description, example }: ReferenceEntry): HTMLElement {
  const info = document.createElement("div");
  info.append(description);
  if (example !== undefined) {
    const pre = document.createElement("pre");
    pre.textContent = example;
    info.append(pre);
  }
  return info;
}
