/** The commands that take a project of `glomers new --library` to the real Maelstrom. They run in its folder. */

export const NPM_BUILD_COMMAND = "npm install && npm run build";

/** The file that the build writes. */
export const LIBRARY_BUILD_OUTPUT = "dist/bin.js";

/** @param options - those of `maelstrom test`, which begin with `-w` */
export function buildMaelstromCommand(options: string): string {
  return `MAELSTROM/maelstrom test ${options.replace(/^-w \S+/, `$& --bin ${LIBRARY_BUILD_OUTPUT}`)}`;
}
