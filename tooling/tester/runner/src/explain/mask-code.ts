/** Keeps the values of environment variables out of listings, in every language and every output. */
import { createMask, type ExecutedLine, type RunCode, type Secret } from "@gossip-glomers/trace";

/** Log lines stay as the node wrote them, like its messages. */
export function maskCode({ sources, executions }: RunCode, secrets: readonly Secret[]): RunCode {
  // The report shows the source anyway. A value that occurs there is usually a word such as `broadcast`.
  const mask = createMask(secrets.filter(({ value }) => !sources.some(({ text }) => text.includes(value))));

  function maskLine(line: ExecutedLine): ExecutedLine {
    const values = line.values.map(({ name, text, before }) => ({
      // A name may include a key, as in `sessions["…"]`.
      name: mask(name),
      text: mask(text),
      ...(before !== undefined && { before: mask(before) }),
    }));
    const facts = line.facts.map((fact) => ("name" in fact ? { ...fact, name: mask(fact.name) } : fact));
    const resumption = line.resumption && { ...line.resumption, values: line.resumption.values.map(mask) };
    return { ...line, values, facts, ...(resumption && { resumption }) };
  }

  return {
    sources,
    executions: executions.map((execution) => ({ ...execution, lines: execution.lines.map(maskLine) })),
  };
}
