/**
 * Keeps secrets out of listings, in every language and every output. Variables are hidden by their values, however
 * plain they look. Other secrets are hidden by their form.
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

/** Log lines stay as the node wrote them, like its messages. */
export function maskCode({ sources, executions }: RunCode, run: Run, secrets: readonly Secret[]): RunCode {
  // The report shows the source anyway. A value that occurs there is usually a word such as `broadcast`.
  const maskVariables = createMask(
    secrets.filter(({ value }) => !sources.some(({ text }) => text.includes(value))),
  );
  const maskTokens = createTokenMask(function* () {
    // The name of a masked variable may look like a token.
    for (const { name } of secrets) yield name;
    for (const { text } of sources) yield text;
    for (const { body } of run.messages.values()) yield printExactJson(body);
  });
  const mask = (text: string): string => maskTokens(maskVariables(text));
  // Only the keys in a name are data, as in `sessions["…"]`.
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
