/** The part of the WebAssembly API that we need to run Go. TypeScript declares it only with the DOM. */

/** Compiled code. Threads can share it through `structuredClone`. */
export interface WasmModule {
  readonly [Symbol.toStringTag]: "WebAssembly.Module";
}

/** Every import gets Go's stack pointer, and finds its arguments and results on that stack. */
export type GoImports = Record<string, (stackPointer: number) => void>;

/** The exports of a program that was built with GOOS=js. */
export interface GoExports {
  /** Starts the program, and returns when all goroutines wait. */
  run(argc: number, argv: number): void;
  /** Handles one event, and returns when all goroutines wait again. */
  resume(): void;
  getsp(): number;
  readonly mem: { readonly buffer: ArrayBuffer };
}

declare const WebAssembly: {
  Module: new (code: Uint8Array) => WasmModule;
  Instance: new (module: WasmModule, imports: Record<string, GoImports>) => { readonly exports: GoExports };
  RuntimeError: new () => Error;
};

export function compileWasm(code: Uint8Array): WasmModule {
  return new WebAssembly.Module(code);
}

export function instantiateGo(module: WasmModule, imports: GoImports): GoExports {
  // Go 1.21 renamed the imported module from "go" to "gojs".
  return new WebAssembly.Instance(module, { go: imports, gojs: imports }).exports;
}

/** A trap is an instruction that failed, such as an access beyond the memory. */
export function isTrap(error: unknown): error is Error {
  return error instanceof WebAssembly.RuntimeError;
}
