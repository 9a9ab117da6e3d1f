/** Matches the error from importing a service client from the protocol package. */
const WRONG_IMPORT = /does not provide an export named '(linKv|seqKv|lwwKv|linTso)'/;

/** Returns advice if `errorText` shows that a client was imported from the wrong package, and otherwise null. */
export function adviseOnImport(errorText: string): string | null {
  const [, name] = WRONG_IMPORT.exec(errorText) ?? [];
  if (name === undefined) return null;
  return `Import ${name} from "@gossip-glomers/kv-client".`;
}
