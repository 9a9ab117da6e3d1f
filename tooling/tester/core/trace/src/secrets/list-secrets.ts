import { existsSync } from "node:fs";
import { delimiter, isAbsolute } from "node:path";
import { MIN_SECRET_LENGTH, type Secret, type Variables } from "./references.ts";

/** A package manager copies these from package.json. They are often ordinary words, such as `broadcast`. */
const PACKAGE_VARIABLE = /^npm_(package|lifecycle)_/;

/**
 * Lists the environment variables that may be confidential. We cannot tell which ones are, so we list nearly
 * all.
 */
export function listSecrets(env: Variables): readonly Secret[] {
  const secrets: Secret[] = [];
  for (const [name, value = ""] of Object.entries(env)) {
    if (mayBeSecret(value) && !PACKAGE_VARIABLE.test(name)) secrets.push({ name, value });
  }
  return secrets;
}

/** Excludes short values, and the paths of existing files. Reports show such paths anyway. */
export function mayBeSecret(value: string): boolean {
  const isExistingPath = isAbsolute(value) && value.split(delimiter).some((path) => existsSync(path));
  return value.length >= MIN_SECRET_LENGTH && !isExistingPath;
}
