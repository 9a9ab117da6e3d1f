/** Lists the languages for a worker thread. A worker imports only the language of its program. */
import type { Program as GoProgram } from "@gossip-glomers/go/worker";
import type { LoadedProgram } from "@gossip-glomers/host/loaded-program";
import type { Program as JavaScriptProgram } from "@gossip-glomers/javascript/worker";
import type { Program as PythonProgram } from "@gossip-glomers/python/worker";
import type { Program as RustProgram } from "@gossip-glomers/rust/worker";

export type BuiltProgram = GoProgram | JavaScriptProgram | PythonProgram | RustProgram;

export async function loadProgram(program: BuiltProgram, dataDirectory?: string): Promise<LoadedProgram> {
  switch (program.language) {
    case "go":
      return (await import("@gossip-glomers/go/worker")).loadProgram(program);
    case "javascript":
    case "server":
      return (await import("@gossip-glomers/javascript/worker")).loadProgram(program, dataDirectory);
    case "python":
      return (await import("@gossip-glomers/python/worker")).loadProgram(program);
    case "rust":
      return (await import("@gossip-glomers/rust/worker")).loadProgram(program);
  }
}
