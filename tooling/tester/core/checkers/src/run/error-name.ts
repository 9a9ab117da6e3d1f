import { isVector, Keyword, type Operation } from "@gossip-glomers/trace";

/** Reads the name of an operation's error from `[:name "text"]` or `:name`. In JSON, names are strings. */
export function readErrorName({ error }: Operation): string | undefined {
  const name = isVector(error) ? error[0] : error;
  if (name instanceof Keyword) return name.name;
  return typeof name === "string" || typeof name === "number" ? String(name) : undefined;
}
