/**
 * The part of the page below the first screen: the timeline, messages, logs, metrics, commands and findings.
 */
import type { Propagation, ValueRoutes } from "@gossip-glomers/diagnostics";
import { type Nanoseconds, NS_PER_MS, type Run } from "@gossip-glomers/trace";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { PageData } from "../page-data.ts";
import { ConversationSection } from "./conversation-section.tsx";
import { ErrorBoundary } from "./error-boundary.tsx";
import { LogSection } from "./events/log-section.tsx";
import { MessageSection } from "./events/message-section.tsx";
import { MessagesOfBothRuns, type RunChoice } from "./events/messages-of-both-runs.tsx";
import { followValue } from "./follow.ts";
import { CommandSection, FiguresSection, FindingsSection } from "./sections.tsx";
import type { Selection, SelectionHandler } from "./selection.ts";
import { CutLinks } from "./timeline/cut-links.tsx";
import { clampSpan, type Span } from "./timeline/span.ts";
import { Timeline } from "./timeline/timeline.tsx";
import { Toolbar } from "./timeline/toolbar.tsx";
import { buildTracks, type Tracks } from "./timeline/tracks.ts";

/** The workloads in which each value belongs to a key. */
const KEYED_WORKLOADS: ReadonlySet<string> = new Set([
  "kafka",
  "lin-kv",
  "txn-list-append",
  "txn-rw-register",
]);

/**
 * For a valid run, the timeline initially shows this many messages: enough to see the protocol, without
 * becoming too dense.
 */
const INITIAL_MESSAGE_COUNT = 40;

/** The time that is shown before and after a value's propagation, as fractions of its duration. */
const PROPAGATION_PADDING = { before: 0.1, after: 0.2 };

/** The time shown before and after a message or log line that the user opens. */
const EVENT_PADDING_NS = 5 * NS_PER_MS;

interface Props {
  readonly data: PageData;
  readonly run: Run;
  readonly routes: ValueRoutes | null;
  /** The value featured at the top of the page. The timeline follows it until the user types another. */
  readonly defaultQuery: string;
  /** The message id of the selected story step. */
  readonly stepMessage: number | null;
  /** Null unless the page shows the diagram of a shrunk run. */
  readonly runChoice: RunChoice | null;
  readonly propagation: Propagation | null;
  readonly showsSuccess: boolean;
  /** Renders only the timeline. */
  readonly isBrief: boolean;
  readonly selection: Selection;
  readonly onSelect: SelectionHandler;
}

export function RunExplorer(props: Props): JSX.Element {
  const { data, run, routes, propagation, showsSuccess, selection, onSelect } = props;
  const tracks = useMemo(
    () => buildTracks(run, data.nodes, data.partitions),
    [run, data.nodes, data.partitions],
  );
  const query = selection.follow ?? props.defaultQuery;
  const followed = useMemo(() => followValue(run, routes, query), [run, routes, query]);
  // The window comes from the URL, so it may lie outside the run.
  const span = useMemo(
    () => clampSpan(selection.window ?? chooseInitialSpan(tracks, propagation, showsSuccess), tracks.extent),
    [selection.window, tracks, propagation, showsSuccess],
  );

  // Panning renders this component on every frame, and Preact skips an element that has not changed.
  const cutLinks = useMemo(() => <CutLinks run={run} nodes={data.nodes} />, [run, data.nodes]);

  const setQuery = (follow: string): void => onSelect({ follow });
  const showTime = (at: Nanoseconds): void => {
    const around = { from: at - EVENT_PADDING_NS, to: at + EVENT_PADDING_NS };
    onSelect({ window: clampSpan(around, tracks.extent) });
    document.getElementById("run")?.scrollIntoView({ behavior: "smooth" });
  };
  const hasTimeline = tracks.extent.to > 0 && !data.isUntimed;
  const onShowTime = hasTimeline ? showTime : null;
  const messages = { run, followedId: props.stepMessage, window: selection.window, onShowTime };
  return (
    <>
      <section id="run">
        <h2>Timeline</h2>
        {!hasTimeline ? (
          <p class="lead">There is no timeline, because {explainMissingTimeline(data, run)}.</p>
        ) : (
          <ErrorBoundary name="The timeline">
            <Toolbar
              tracks={tracks}
              span={span}
              uncountedOperations={data.uncountedOperations}
              hasPartitions={data.partitions.length > 0}
              followed={followed}
              query={query}
              placeholder={KEYED_WORKLOADS.has(data.workload) ? "key:value" : "value"}
              onQueryChange={setQuery}
            />
            <Timeline
              run={run}
              routes={routes}
              tracks={tracks}
              partitions={data.partitions}
              span={span}
              followed={followed}
              onSpanChange={(window) => onSelect({ window })}
              onQueryChange={setQuery}
            />
            {cutLinks}
          </ErrorBoundary>
        )}
      </section>
      {!props.isBrief && (
        <>
          {data.figureTables.map((table) => (
            <FiguresSection key={table.heading} {...table} />
          ))}
          <ErrorBoundary name="The table of message types">
            <ConversationSection run={run} />
          </ErrorBoundary>
          <ErrorBoundary name="The messages">
            {props.runChoice === null ? (
              <MessageSection {...messages} />
            ) : (
              <MessagesOfBothRuns {...props.runChoice} original={messages} />
            )}
          </ErrorBoundary>
          <ErrorBoundary name="The logs">
            <LogSection run={run} untimedLogs={data.logs} window={selection.window} onShowTime={onShowTime} />
          </ErrorBoundary>
          {data.replay !== null && <CommandSection heading="Repeat this run" hint={data.replay} />}
          {data.debug !== null && <CommandSection heading="Debug one node" hint={data.debug} />}
          <FindingsSection findings={data.findings} />
        </>
      )}
    </>
  );
}

function chooseInitialSpan(tracks: Tracks, propagation: Propagation | null, showsSuccess: boolean): Span {
  if (propagation !== null && propagation.to > propagation.from) {
    const duration = propagation.to - propagation.from;
    return {
      from: propagation.from - duration * PROPAGATION_PADDING.before,
      to: propagation.to + duration * PROPAGATION_PADDING.after,
    };
  }
  const firstHidden = showsSuccess ? tracks.messages[INITIAL_MESSAGE_COUNT] : undefined;
  return firstHidden === undefined ? tracks.extent : { from: 0, to: firstHidden.sentAt };
}

function explainMissingTimeline({ isUntimed }: PageData, { messages }: Run): string {
  if (isUntimed) return "the history has no times";
  const hasMessages = [...messages.values()].length > 0;
  return hasMessages ? "nothing was recorded after time 0" : "the run's messages were not recorded";
}
