/**
 * Finds a *baseline*: a stored pass of an earlier part, with which a later part is compared. For example, 5c
 * should send fewer messages than 5b.
 */
import { readdirSync } from "node:fs";
import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import type { Baseline, LookUpMetrics } from "@gossip-glomers/challenges";
import type { InputScope } from "@gossip-glomers/programs/inputs/scope";
import type { InputSnapshot } from "@gossip-glomers/programs/inputs/snapshot";
import { escapeControls } from "@gossip-glomers/report/terminal";
import { type Pass, readPasses } from "./passed-file.ts";
import { isResultOf } from "./passed-parts.ts";

interface StoredPass extends Pass {
  /** The absolute path of the program that passed. */
  readonly program: string;
  readonly msgsPerOp: number;
}

/**
 * Looks up stored baselines. Prefers a pass from different code, and falls back to a pass from the code under
 * test.
 */
export function createStoredLookup(snapshot: InputSnapshot): LookUpMetrics {
  const { subject, directory } = snapshot.scope;
  function toBaseline(pass: StoredPass): Baseline {
    const isOwn = pass.program === resolve(directory, subject.file);
    const path = escapeControls(relative(directory, pass.program) || ".");
    return {
      metrics: new Map([["msgs/op", pass.msgsPerOp]]),
      name: isOwn ? `your ${pass.row} solution` : `an earlier ${pass.row} run of ${path}`,
      isSameProgram: isResultOf(pass, snapshot),
    };
  }
  return (id) => {
    const baselines = listStoredPasses(id, snapshot.scope).map(toBaseline);
    const chosen = baselines.find(({ isSameProgram }) => !isSameProgram) ?? baselines[0];
    return chosen ?? `run ${id} first, in this folder or one beside it, with the code to compare against`;
  };
}

/** Looks in the store, and then in the stores of the folders beside the working directory. */
function listStoredPasses(id: string, { store, directory }: InputScope): readonly StoredPass[] {
  return [...listByCost(id, [store]), ...listByCost(id, listSiblingStores(store, directory))];
}

/** Lists a part's stored passes by `msgs/op`, highest first. The costliest pass is the baseline to beat. */
function listByCost(id: string, stores: readonly string[]): readonly StoredPass[] {
  const found: StoredPass[] = [];
  for (const store of stores) {
    for (const [path, passes] of readPasses(store)) {
      for (const { msgsPerOp, ...pass } of passes) {
        if (pass.row === id && msgsPerOp !== null)
          found.push({ ...pass, msgsPerOp, program: resolve(store, path) });
      }
    }
  }
  return found.sort((a, b) => b.msgsPerOp - a.msgsPerOp);
}

/**
 * Lists the stores at the same relative path in sibling folders. Returns none if `store` is outside the
 * working directory.
 */
function listSiblingStores(store: string, directory: string): readonly string[] {
  const storeName = relative(directory, store);
  if (storeName.startsWith("..") || isAbsolute(storeName)) return [];
  const parent = dirname(directory);
  try {
    return readdirSync(parent)
      .map((name) => join(parent, name, storeName))
      .filter((sibling) => sibling !== store);
  } catch {
    // We may lack permission to list the parent folder.
    return [];
  }
}
