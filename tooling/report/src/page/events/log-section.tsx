/** The table of the lines that nodes wrote to stderr. */
import { formatTime } from "@gossip-glomers/diagnostics";
import type { Nanoseconds, Run } from "@gossip-glomers/history";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { NodeLog } from "../../page-data.ts";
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
  { name: "line", render: ({ line }) => line },
];

const TIMED_COLUMNS: readonly Column<LogLine>[] = [
  { name: "time", render: ({ at = 0 }) => formatTime(at) },
  ...UNTIMED_COLUMNS,
];

interface Props extends TimelineLink {
  readonly run: Run;
  /** The logs of a Maelstrom run, which are not in its trace. */
  readonly untimedLogs: readonly NodeLog[];
}

export function LogSection({ run, untimedLogs, ...link }: Props): JSX.Element | null {
  const lines = useMemo(() => listLines(run, untimedLogs), [run, untimedLogs]);
  if (lines.length === 0) return null;
  const isTimed = untimedLogs.length === 0;
  const isTruncated = untimedLogs.some((log) => log.lines.length < log.totalLines);
  return (
    <section id="logs">
      <h2>Node logs</h2>
      {!isTimed && (
        <p class="lead">
          {isTruncated ? "The end of what" : "What"} each node wrote to stderr. Maelstrom does not record
          when.
        </p>
      )}
      <EventBrowser
        {...link}
        noun="log lines"
        rows={lines}
        columns={isTimed ? TIMED_COLUMNS : UNTIMED_COLUMNS}
        toText={({ node, line }) => `node:${node} ${line}`}
        exampleQuery="node:n0 error -retry"
        renderDetails={({ at, node, line }) => (
          <Panel title={at === undefined ? node : `${node} at ${formatTime(at)}`}>
            <pre>{line}</pre>
          </Panel>
        )}
      />
    </section>
  );
}

function listLines(run: Run, untimedLogs: readonly NodeLog[]): readonly LogLine[] {
  if (untimedLogs.length === 0) return run.events.filter((event) => event.kind === "log");
  return untimedLogs.flatMap(({ node, lines }) => lines.map((line) => ({ node, line })));
}
