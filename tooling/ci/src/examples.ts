/**
 * Returns a page's TypeScript blocks by file name. A comment such as `// server.ts` on a block's first line,
 * or below its shebang, sets the name, so that other blocks can import it.
 */
export function extractExamples(page: string): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...page.matchAll(/```ts\n(.*?)```/gs)].map(([, source = ""], index) => {
      const name = /^(?:#!.*\n)?\/\/ (\S+\.ts)\n/.exec(source)?.[1] ?? `example-${index + 1}.ts`;
      return [name, source];
    }),
  );
}

/** Returns a page's Python programs by file name, which a comment below the shebang sets: `# node.py`. */
export function extractPrograms(page: string): Readonly<Record<string, string>> {
  const blocks = [...page.matchAll(/```python\n(#!.*?\n# (\S+\.py)\n.*?)```/gs)];
  return Object.fromEntries(blocks.map(([, source = "", name = ""]) => [name, source]));
}
