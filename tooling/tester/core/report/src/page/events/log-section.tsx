/** The table of the lines that nodes wrote to stderr. */

import { formatTime, removeColours } from "@gossip-glomers/diagnostics";
import type { Nanoseconds, Run } from "@gossip-glomers/trace";
import { sum } from "d3-array";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { pluralize } from "../../format.ts";
import type { NodeLog } from "../../page-data.ts";
import { escapeControls } from "../../terminal/escape.ts";
import { Panel } from "../details.tsx";
import { EventBrowser, type TimelineLink } from "./event-browser.tsx";
import type { Column } from "./virtual-table.tsx";

interface LogLine {
  readonly at?: Nanoseconds;
  readonly node: string;
  readonly line: string;
}

const UNTIMED_COLUMNS: readonly Column<LogLine>[] = [
  { name: "node", render: ({ node }) => node },
  { name: "line", render: ({ line }) => formatLine(line) },
];

const TIMED_COLUMNS: readonly Column<LogLine>[] = [
  { name: "time", render: ({ at = 0 }) => formatTime(at) },
  ...UNTIMED_COLUMNS,
];

interface Props extends TimelineLink {
  readonly run: Run;
  /** The logs of a Maelstrom run, which are not in its trace. Null if they were not stored. */
  readonly untimedLogs: readonly NodeLog[] | null;
}

export function LogSection({ run, untimedLogs, ...link }: Props): JSX.Element {
  const lines = useMemo(() => listLines(run, untimedLogs ?? []), [run, untimedLogs]);
  const note = describeLogs(untimedLogs, lines);
  return (
    <section id="logs">
      <h2>Node logs</h2>
      {note !== "" && <p class="lead">{note}</p>}
      {lines.length > 0 && (
        <EventBrowser
          {...link}
          noun="log line"
          rows={lines}
          columns={untimedLogs?.length === 0 ? TIMED_COLUMNS : UNTIMED_COLUMNS}
          toSearchable={({ node, line }) => ({ fields: { node }, text: `${node} ${formatLine(line)}` })}
          exampleQuery="node:n0 error -retry"
          renderDetails={({ at, node, line }) => (
            <Panel title={at === undefined ? node : `${node} at ${formatTime(at)}`}>
              <pre>{formatLine(line)}</pre>
            </Panel>
          )}
        />
      )}
    </section>
  );
}

function describeLogs(untimedLogs: readonly NodeLog[] | null, lines: readonly LogLine[]): string {
  if (untimedLogs === null) return "The nodes’ logs were not stored with this run.";
  if (lines.length === 0) return "The nodes wrote nothing to stderr.";
  if (untimedLogs.length === 0) return "";
  const origin = "What each node wrote to stderr. Maelstrom does not record when.";
  const omittedCount = sum(untimedLogs, (log) => log.totalLines - log.lines.length);
  if (omittedCount === 0) return origin;
  return `${origin} This report omits ${pluralize(omittedCount, "early line")}: see the run’s node-logs folder.`;
}

/** As in the terminal, colours are removed, and other control characters become visible escapes. */
function formatLine(line: string): string {
  return escapeControls(removeColours(line));
}

function listLines(run: Run, untimedLogs: readonly NodeLog[]): readonly LogLine[] {
  if (untimedLogs.length === 0) return run.events.filter((event) => event.kind === "log");
  return untimedLogs.flatMap(({ node, lines }) => lines.map((line) => ({ node, line })));
}
