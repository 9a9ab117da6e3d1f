/** The table of every message of a run, those of clients and services included. */
import { formatTime } from "@gossip-glomers/diagnostics";
import { findFate, printExactJson, type Run, type SendEvent } from "@gossip-glomers/history";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { formatSource, truncate } from "../../format.ts";
import { MessageDetails } from "../details.tsx";
import { EventBrowser, type TimelineLink } from "./event-browser.tsx";
import type { Column } from "./virtual-table.tsx";

/** More than any screen shows. The details have the whole body. */
const MAX_CELL_LENGTH = 300;

export function MessageSection({ run, ...link }: TimelineLink & { readonly run: Run }): JSX.Element | null {
  const messages = useMemo(() => [...run.messages.values()], [run]);
  if (messages.length === 0) return null;
  const columns: readonly Column<SendEvent>[] = [
    { name: "time", render: ({ at }) => formatTime(at) },
    { name: "from", render: ({ src }) => src },
    { name: "to", render: ({ dest }) => dest },
    {
      name: "body",
      render: (message) => (
        <>
          {isLost(message, run) && <b class="bad">lost </b>}
          {truncate(printExactJson(message.body), MAX_CELL_LENGTH)}
        </>
      ),
    },
  ];
  return (
    <section id="messages">
      <h2>Messages</h2>
      <EventBrowser
        {...link}
        noun="messages"
        rows={messages}
        columns={columns}
        toText={(message) => printSearchText(message, run)}
        exampleQuery="from:n0 to:n1 lost -_ok"
        renderDetails={({ id }) => <MessageDetails id={id} run={run} />}
      />
    </section>
  );
}

function isLost(message: SendEvent, run: Run): boolean {
  return findFate(run, message).kind === "dropped";
}

function printSearchText(message: SendEvent, run: Run): string {
  const { src, dest, body, source } = message;
  const fate = isLost(message, run) ? "lost" : "";
  const sourceLine = source === undefined ? "" : formatSource(source);
  return `from:${src} to:${dest} ${fate} ${sourceLine} ${printExactJson(body)}`;
}
