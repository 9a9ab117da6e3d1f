/**
 * Matches the errors from importing a service client from the protocol package. That package exports a
 * deprecated `linKv` contract, so importing `linKv` succeeds, and only calling it fails.
 */
const WRONG_IMPORT =
  /\b(linKv)\)? is not a function|does not provide an export named '(linKv|seqKv|lwwKv|linTso)'/;

/** Returns advice if `errorText` shows that a client was imported from the wrong package, and otherwise null. */
export function adviseOnImport(errorText: string): string | null {
  const [, called, imported] = WRONG_IMPORT.exec(errorText) ?? [];
  const name = called ?? imported;
  if (name === undefined) return null;
  return `Import ${name} from "@gossip-glomers/kv-client", or from "glomers/kv-client" if you use that package.`;
}
