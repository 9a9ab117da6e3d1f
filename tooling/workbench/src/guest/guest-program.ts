/**
 * The languages whose programs run as guests, in virtual time. Each has two steps:
 *
 * 1. `buildGuestProgram` runs once per command, in the main thread, and may use files and child processes.
 * 2. `loadGuestProgram` runs in each thread that simulates, and gets a structured clone of the build's result.
 */
import type { TestOptions } from "@gossip-glomers/engine";
import { type CreateGuest, type GoProgram, loadGoProgram } from "@gossip-glomers/simulator";
import { isGoProgram } from "../go/target.ts";

/**
 * A built program. It must survive `structuredClone`: plain data, typed arrays and a `WebAssembly.Module` do,
 * functions and instances of classes do not.
 */
export type GuestProgram =
  | ({ readonly language: "go" } & GoProgram)
  | { readonly language: "javascript"; readonly args: readonly string[] };

/**
 * Builds the program at `path`. Returns null if that is not the source of a guest.
 *
 * @param path - the absolute path that `--module` names, a file or a folder, which exists
 * @param args - the arguments after `--`
 * @throws {InvalidValue} with the reason and a remedy, if the program cannot be built
 */
export async function buildGuestProgram(path: string, args: readonly string[]): Promise<GuestProgram | null> {
  if (isGoProgram(path)) {
    const { buildGoProgram } = await import("../go/build.ts");
    return { language: "go", ...(await buildGoProgram(path, args)) };
  }
  return null;
}

/** Called once per run. */
export function loadGuestProgram(program: GuestProgram, _options: TestOptions): CreateGuest {
  switch (program.language) {
    case "go":
      return loadGoProgram(program);
    case "javascript":
      throw new Error("JavaScript programs cannot be loaded");
  }
}
