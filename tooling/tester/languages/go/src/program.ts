import type { LoadableProgram } from "@gossip-glomers/host/loadable-program";
import type { GoProgram } from "./run/go-instance.ts";

export interface LoadableGoProgram extends GoProgram, LoadableProgram {
  readonly language: "go";
}
