/** Lists the languages for a worker thread. A worker imports only the language of its program. */
import type { Program as GoProgram } from "@gossip-glomers/host/go/worker";
import type { LoadedProgram } from "@gossip-glomers/host/loaded-program";
import type { Program as PythonProgram } from "@gossip-glomers/host/python/worker";
import type { Program as RustProgram } from "@gossip-glomers/host/rust/worker";
import type { Program as JavaScriptProgram } from "@gossip-glomers/host/server/worker";

export type BuiltProgram = GoProgram | JavaScriptProgram | PythonProgram | RustProgram;

export async function loadProgram(program: BuiltProgram, dataDirectory?: string): Promise<LoadedProgram> {
  switch (program.language) {
    case "go":
      return (await import("@gossip-glomers/host/go/worker")).loadProgram(program);
    case "javascript":
    case "server":
      return (await import("@gossip-glomers/host/server/worker")).loadProgram(program, dataDirectory);
    case "python":
      return (await import("@gossip-glomers/host/python/worker")).loadProgram(program);
    case "rust":
      return (await import("@gossip-glomers/host/rust/worker")).loadProgram(program);
  }
}
