/**
 * Stops the GitHub Actions runner from interpreting our output as workflow commands.
 *
 * We patch the stream itself, because a user's module or workload may print without using `Output`. The guard
 * is always on: in a container or with `GITHUB_ACTIONS=false`, we cannot detect the runner, but it still
 * reads our output.
 */
import { escapeWorkflowCommands } from "@gossip-glomers/report/terminal";

type Write = (chunk: string | Uint8Array, ...rest: never[]) => boolean;

/**
 * Makes the stream escape workflow commands. Returns a function for writing intentional ones, such as
 * `::error::…`.
 */
export function guardStream(stream: { write: Write }): (command: string) => void {
  const write = stream.write.bind(stream);
  const decoder = new TextDecoder();
  // Track the current line, because a command may span several writes.
  let unfinishedLine = "";

  stream.write = (chunk: string | Uint8Array, ...rest) => {
    const text = typeof chunk === "string" ? chunk : decoder.decode(chunk, { stream: true });
    const escaped = escapeWorkflowCommands(text, unfinishedLine);
    unfinishedLine = abridgeLastLine(unfinishedLine + escaped);
    // Write the original chunk if possible, because decoding corrupts invalid UTF-8.
    return write(escaped === text ? chunk : escaped, ...rest);
  };

  return (command) => {
    const lineBreak = unfinishedLine === "" ? "" : "\n";
    unfinishedLine = "";
    write(`${lineBreak}::${escapeWorkflowCommands(command.slice("::".length))}\n`);
  };
}

/**
 * Shortens the last line to its first character and its last two characters. That is enough to detect a
 * workflow command split across writes.
 */
function abridgeLastLine(text: string): string {
  const start = Math.max(text.lastIndexOf("\n"), text.lastIndexOf("\r")) + 1;
  const line = text.slice(start).replace(/^[\s\u0085]+/, "");
  return line.length <= 3 ? line : line.slice(0, 1) + line.slice(-2);
}
