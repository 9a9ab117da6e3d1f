import { existsSync } from "node:fs";
import { delimiter, isAbsolute } from "node:path";
import { MIN_SECRET_LENGTH, type Secret, type Variables } from "./references.ts";

/** A package manager copies these from package.json. They are often ordinary words, such as `broadcast`. */
const PACKAGE_VARIABLE = /^npm_(package|lifecycle)_/;

/**
 * Lists the variables whose values we never print or store. Nothing says which variables are confidential, so
 * all are, except short values and the paths of existing files. Reports show such paths anyway.
 */
export function listSecrets(env: Variables): readonly Secret[] {
  const secrets: Secret[] = [];
  for (const [name, value = ""] of Object.entries(env)) {
    if (value.length < MIN_SECRET_LENGTH || PACKAGE_VARIABLE.test(name) || isExistingPath(value)) continue;
    secrets.push({ name, value });
  }
  return secrets;
}

function isExistingPath(value: string): boolean {
  return isAbsolute(value) && value.split(delimiter).some((path) => existsSync(path));
}
