/**
 * Keeps GitHub's runner from taking orders from our output.
 *
 * The stream itself is guarded, because a module or a workload's file may print without our `Output`. That is
 * done everywhere: a container or `GITHUB_ACTIONS=false` hides the runner from us, but not our output from it.
 */
import { escapeWorkflowCommands } from "@gossip-glomers/report/terminal";

type Write = (chunk: string | Uint8Array, ...rest: never[]) => boolean;

/** Returns a function that writes a workflow command of our own, such as `::error::…`. */
export function guardStream(stream: { write: Write }): (command: string) => void {
  const write = stream.write.bind(stream);
  const decoder = new TextDecoder();
  // A command may come in several writes.
  let unfinishedLine = "";

  stream.write = (chunk: string | Uint8Array, ...rest) => {
    const text = typeof chunk === "string" ? chunk : decoder.decode(chunk, { stream: true });
    const escaped = escapeWorkflowCommands(text, unfinishedLine);
    unfinishedLine = abridgeLastLine(unfinishedLine + escaped);
    // Bytes that are no UTF-8 would not survive the decoder.
    return write(escaped === text ? chunk : escaped, ...rest);
  };

  return (command) => {
    const lineBreak = unfinishedLine === "" ? "" : "\n";
    unfinishedLine = "";
    write(`${lineBreak}::${escapeWorkflowCommands(command.slice("::".length))}\n`);
  };
}

/** Keeps what decides whether the next characters complete a command: the line's first and last characters. */
function abridgeLastLine(text: string): string {
  const start = Math.max(text.lastIndexOf("\n"), text.lastIndexOf("\r")) + 1;
  const line = text.slice(start).replace(/^[\s\u0085]+/, "");
  return line.length <= 3 ? line : line.slice(0, 1) + line.slice(-2);
}
