/**
 * Points to the node logs, which are far below the verdict. Users would otherwise look in the browser
 * console.
 */
import type { Run } from "@gossip-glomers/trace";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";

export function LogNotice({ run }: { readonly run: Run }): JSX.Element | null {
  const hasLogs = useMemo(() => run.events.some(({ kind }) => kind === "log"), [run]);
  if (!hasLogs) return null;
  // Scroll instead of linking to `#logs`. The URL fragment holds the workspace, and a link would overwrite
  // it.
  const showLogs = () => document.getElementById("logs")?.scrollIntoView();
  return (
    <p class="log-notice">
      <span>The nodes’ log output is under “Node logs”, below.</span>
      <button type="button" class="button" onClick={showLogs}>
        Show the logs
      </button>
    </p>
  );
}
