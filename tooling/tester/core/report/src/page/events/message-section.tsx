/** The table of every message of a run, those of clients and services included. */
import { formatTime } from "@gossip-glomers/diagnostics";
import {
  findFate,
  printExactJson,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
  viewReceivedBody,
} from "@gossip-glomers/trace";
import type { ComponentChildren, JSX } from "preact";
import { useMemo } from "preact/hooks";
import { truncate } from "../../format.ts";
import { MessageDetails } from "../details.tsx";
import { EventBrowser, type TimelineLink } from "./event-browser.tsx";
import type { Searchable } from "./filter.ts";
import type { Column } from "./virtual-table.tsx";

/** Longer than any screen can show. The details panel shows the whole body. */
const MAX_CELL_LENGTH = 300;

export interface MessageSectionProps extends TimelineLink {
  readonly run: Run;
  /** The message id of the selected story step. */
  readonly followedId: number | null;
  /** Rendered below the heading. */
  readonly children?: ComponentChildren;
}

export function MessageSection({
  run,
  followedId,
  children,
  ...link
}: MessageSectionProps): JSX.Element | null {
  const messages = useMemo(() => [...run.messages.values()], [run]);
  if (messages.length === 0) return null;
  const columns: readonly Column<SendEvent>[] = [
    { name: "id", render: ({ id }) => id },
    { name: "time", render: ({ at }) => formatTime(at) },
    { name: "from", render: (message) => senderOf(message) },
    { name: "to", render: ({ dest }) => dest },
    {
      name: "body",
      render: (message) => (
        <>
          {isLost(message, run) && <b class="bad">lost </b>}
          {truncate(printExactJson(viewReceivedBody(message)), MAX_CELL_LENGTH)}
        </>
      ),
    },
  ];
  return (
    <section id="messages">
      <h2>Messages</h2>
      {children}
      <EventBrowser
        {...link}
        noun="message"
        rows={messages}
        columns={columns}
        toSearchable={(message) => toSearchable(message, run)}
        expandQuery={expandCitations}
        exampleQuery="id:12, or type:read from:n0 to:n1 lost"
        followedRow={followedId === null ? undefined : run.messages.get(followedId)}
        renderDetails={({ id }) => <MessageDetails id={id} run={run} />}
      />
    </section>
  );
}

/** Rewrites "message 141", as stories cite it, to `id:141`. Among other words, it may mean a body's field. */
function expandCitations(query: string): string {
  return query.replace(/^\s*"?message (\d+)"?\s*$/i, "id:$1");
}

function isLost(message: SendEvent, run: Run): boolean {
  return findFate(run, message).kind === "dropped";
}

function toSearchable(message: SendEvent, run: Run): Searchable {
  const fields = { id: String(message.id), from: senderOf(message), to: message.dest, type: typeOf(message) };
  const fate = isLost(message, run) ? "lost" : "";
  const body = printExactJson(viewReceivedBody(message));
  return { fields, text: `${fields.from} ${fields.to} ${fate} ${body}` };
}
