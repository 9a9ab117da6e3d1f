/** Makes an order for the worker of what is worked on. It needs the compiler. */
import { compile } from "./compile.ts";
import { rivalOf } from "./lessons/rivals.ts";
import type { Work } from "./work.ts";
import type { Note, Order } from "./worker/outcome.ts";

/** Most changes are to the cut, the seed or an option, and leave the code as it is. */
let last: { readonly code: string; readonly compiled: ReturnType<typeof compile> } | null = null;

/** @returns why the code is none, if it is not */
export function orderOf({ step, code, options, seed }: Work): Order | Note {
  if (last?.code !== code) last = { code, compiled: compile(code) };
  const { compiled } = last;
  if ("error" in compiled) return { line: compiled.line, text: compiled.error };
  return { code: compiled.code, options, seed, row: step, rival: rivalOf(step), isExam: false };
}
