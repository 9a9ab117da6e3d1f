/** Finds the author's lines on the stack of an error that a server has thrown. */
import { relative, sep } from "node:path";
import { getOrAdd, parseStack, type SourceLocation } from "@gossip-glomers/history";
import type { LocateError } from "@gossip-glomers/simulator/host";
import { toUserPath } from "../files.ts";
import { readStack } from "../read-stack.ts";
import { isSourceFile, type SourceRoot } from "./sender-locator.ts";

export function createErrorLocator(root: SourceRoot): LocateError {
  /** A storm of exceptions has a few stacks, and parsing one is slow. */
  const linesByFrames = new Map<string, readonly SourceLocation[]>();
  return (thrown) => {
    const stack = readStack(thrown);
    // The message is no part of the key, because it may differ each time.
    const frames = stack.slice(Math.max(0, stack.indexOf("\n    at ")));
    return getOrAdd(linesByFrames, frames, () => listOwnLines(frames, root));
  };
}

function listOwnLines(stack: string, root: SourceRoot): readonly SourceLocation[] {
  const frames = parseStack(stack);
  const inSources = frames.filter(({ file }) => isSourceFile(file, root));
  // A build without a source map has no better lines than its own.
  const own = inSources.length > 0 ? inSources : frames.filter(({ file }) => isOwnBuild(file, root));
  return own.map(({ file, line }) => ({ file: toUserPath(file, root.directory), line }));
}

function isOwnBuild(path: string, { folder }: SourceRoot): boolean {
  return relative(folder, path).startsWith(`dist${sep}`);
}
