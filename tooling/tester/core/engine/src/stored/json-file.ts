/** Reads the optional JSON files of a stored run. */
import { type Files, readText } from "@gossip-glomers/trace";

/** Returns null if the file is missing or malformed. */
export function readJson(path: string, files: Files): unknown {
  try {
    return JSON.parse(readText(files, path));
  } catch {
    return null;
  }
}

export function isObject(value: unknown): value is { readonly [field: string]: unknown } {
  return typeof value === "object" && value !== null;
}
