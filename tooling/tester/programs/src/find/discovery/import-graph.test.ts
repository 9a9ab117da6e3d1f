import * as fc from "fast-check";
import { expect, it, vi } from "vitest";
import type { SourceText } from "./code-traits.ts";
import { collectFacts } from "./import-graph.ts";

/** @param targets - for each file, the indices of the files that it imports. A file's text is one of three letters. */
function createGraph(targets: readonly (readonly number[])[]) {
  const files = targets.map((_, index) => ({ path: `${index}.js`, text: "abc".charAt(index % 3) }));
  const imports = new Map(
    files.map((file, index) => [file, (targets[index] ?? []).flatMap((target) => files[target] ?? [])]),
  );
  return { files, imports };
}

it("a script has the facts of exactly the files that it reaches, also through cycles", async () => {
  const graphs = fc.array(fc.array(fc.nat(7), { maxLength: 2 }), { minLength: 1, maxLength: 8 });
  await fc.assert(
    fc.property(graphs, (targets) => {
      const { files, imports } = createGraph(targets);
      const listFacts = collectFacts(files, imports, ({ text }) => text);
      for (const root of files) {
        const reached = new Set<SourceText>([root]);
        for (const file of reached) for (const target of imports.get(file) ?? []) reached.add(target);
        const expected = new Set([...reached].map(({ text }) => text));
        expect(listFacts(root).toSorted()).toEqual([...expected].sort());
      }
    }),
  );
});

it("each file is read once, and its imports are looked up once, however many scripts reach it", () => {
  const length = 20_000;
  const { files, imports } = createGraph(Array.from({ length }, (_, index) => [(index + 1) % length]));
  const lookUp = vi.spyOn(imports, "get");
  const read = vi.fn(({ text }: SourceText) => text);
  collectFacts(files, imports, read);
  expect(read).toHaveBeenCalledTimes(length);
  expect(lookUp).toHaveBeenCalledTimes(length);
});
