/**
 * Masks secrets in the values that a code listing shows.
 *
 * The value of a secret environment variable is masked wherever it occurs, even if it looks harmless. Any
 * other text is masked if it has the form of a credential, such as an API token.
 */
import {
  createMask,
  createTokenMask,
  type ExecutedLine,
  printExactJson,
  type Run,
  type RunCode,
  type Secret,
} from "@gossip-glomers/trace";

/** Masks the recorded values and their names. Leaves log lines unchanged, like the node's messages. */
export function maskCode({ sources, executions }: RunCode, run: Run, secrets: readonly Secret[]): RunCode {
  // Do not mask a value that occurs in the source, because the report shows the source anyway. Such a value
  // is usually an ordinary word, such as `broadcast`.
  const maskVariables = createMask(
    secrets.filter(({ value }) => !sources.some(({ text }) => text.includes(value))),
  );
  // The generator yields the texts that the report shows anyway. A token that occurs in them needs no mask.
  const maskTokens = createTokenMask(function* () {
    // The name of a masked variable may look like a token.
    for (const { name } of secrets) yield name;
    for (const { text } of sources) yield text;
    for (const { body } of run.messages.values()) yield printExactJson(body);
  });
  const mask = (text: string): string => maskTokens(maskVariables(text));
  // Look for tokens only in a name's subscripts, as in `sessions["…"]`, because the rest is source code.
  const maskName = (name: string): string => maskVariables(name).replace(/\[.*/s, maskTokens);

  function maskLine(line: ExecutedLine): ExecutedLine {
    const values = line.values.map(({ name, text, before }) => ({
      name: maskName(name),
      text: mask(text),
      ...(before !== undefined && { before: mask(before) }),
    }));
    const facts = line.facts.map((fact) => ("name" in fact ? { ...fact, name: maskName(fact.name) } : fact));
    const resumption = line.resumption && {
      ...line.resumption,
      values: line.resumption.values.map(maskName),
    };
    return { ...line, values, facts, ...(resumption && { resumption }) };
  }

  return {
    sources,
    executions: executions.map((execution) => ({ ...execution, lines: execution.lines.map(maskLine) })),
  };
}
