/** The README's examples are copies of the files in `readme/`, which are compiled and tested. */
import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";

test.each(["server.ts", "bin.ts", "server.test.ts"])("the README contains %s verbatim", async (file) => {
  const readme = await readFile("README.md", "utf8");
  // `#!` works only on the first line, so bin.ts has its title comment in the file.
  const title = file === "bin.ts" ? "" : `// ${file}\n`;
  expect(readme).toContain(`\`\`\`ts\n${title}${await readFile(`test/readme/${file}`, "utf8")}\`\`\`\n`);
});
