import type { LoadableProgram } from "../loadable-program.ts";
import type { GoProgram } from "./run/go-instance.ts";

export interface LoadableGoProgram extends GoProgram, LoadableProgram {
  readonly language: "go";
}
