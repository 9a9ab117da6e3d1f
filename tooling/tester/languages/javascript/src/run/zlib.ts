/** Implements `node:zlib` without its streams. A call with a callback does its work in a later turn. */
import { assertFunction } from "@gossip-glomers/simulator/host";
import type { ProcessParts } from "./process.ts";
import { pickPure } from "./real-modules.ts";
import { REASONS } from "./unsupported.ts";

export function createZlib({ loop, unsupported }: ProcessParts): object {
  function withCallback(transform: CallableFunction): CallableFunction {
    return (...args: unknown[]): void => {
      const callback = args.pop();
      assertFunction("callback", callback);
      loop.defer(() => callback(...toCallbackArguments(() => transform(...args))));
    };
  }
  const supported = pickPure("zlib");
  for (const [name, real] of Object.entries(supported)) {
    if (name.endsWith("Sync")) supported[name.replace(/Sync$/, "")] = withCallback(real);
  }
  return unsupported.completeModule("zlib", REASONS.background, supported);
}

function toCallbackArguments(work: () => unknown): readonly unknown[] {
  try {
    return [null, work()];
  } catch (error) {
    return [error];
  }
}
