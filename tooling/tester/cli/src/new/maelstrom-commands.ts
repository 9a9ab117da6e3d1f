/**
 * The commands that test a `glomers new --library` project on the real Maelstrom. They run in the project
 * folder.
 */

export const NPM_BUILD_COMMAND = "npm install && npm run build";

/** The file that the build writes. */
export const LIBRARY_BUILD_OUTPUT = "dist/bin.js";

/** @param options - options for `maelstrom test`, starting with `-w` */
export function buildMaelstromCommand(options: string): string {
  return `MAELSTROM/maelstrom test ${options.replace(/^-w \S+/, `$& --bin ${LIBRARY_BUILD_OUTPUT}`)}`;
}
