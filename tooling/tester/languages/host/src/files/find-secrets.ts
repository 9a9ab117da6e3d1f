/**
 * Finds the values that a node may have read from its environment or from `.env` files, and that a report
 * must not show.
 */
import { parseEnv } from "node:util";
import type { Secret, Variables } from "@gossip-glomers/trace";
import { listAncestors, listEntries } from "@gossip-glomers/trace/file-system";
import { listSecrets } from "@gossip-glomers/trace/store";
import { readSource } from "./source-tree.ts";

/** Captures a name and the first word of its value. */
const ASSIGNMENT = /\b(\w+) *= *["']?([^\s"']+)/g;

/**
 * Lists the values of our own environment, of the nodes' `env`, and of the `.env*` files in or above `folders`.
 * Libraries such as python-dotenv search the parent folders too.
 */
export function findSecrets(folders: readonly string[], env: Variables = {}): readonly Secret[] {
  const secrets = [...listSecrets(env), ...listSecrets(process.env)];
  const searched = new Set(folders.flatMap((folder) => listAncestors(folder)));
  for (const root of searched) {
    for (const { name } of listEntries(root)) {
      if (name.startsWith(".env")) secrets.push(...listFileSecrets(readSource({ root }, name)));
    }
  }
  return [...secrets, ...secrets.flatMap(listConfidentialParts)];
}

/** Lists a secret's lines and its URL password, because a node may split a private key or parse a URL. */
function listConfidentialParts({ name, value }: Secret): readonly Secret[] {
  const parts = [...value.split(/\r?\n/), URL.parse(value)?.password].filter((part) => part !== value);
  return parts.flatMap((part) => listSecrets({ [name]: part }));
}

function listFileSecrets(text: string): readonly Secret[] {
  // A node's own parser may keep what `parseEnv` drops: a comment, the text after a `#`, or an overridden value.
  const words = [...text.matchAll(ASSIGNMENT)].map(([, name = "", value]) => ({ [name]: value }));
  return [parseEnv(text), ...words].flatMap(listSecrets);
}
