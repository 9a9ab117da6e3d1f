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
