/** Panels with the details of one message or operation: its endpoints, its times, and its JSON. */
import { formatDuration, formatTime, type StoryStep } from "@gossip-glomers/diagnostics";
import {
  type Nanoseconds,
  type OperationEvent,
  type Run,
  type SendEvent,
  senderOf,
  viewReceivedBody,
} from "@gossip-glomers/trace";
import type { ComponentChildren, JSX } from "preact";
import { useContext } from "preact/hooks";
import { formatSource } from "../format.ts";
import { formatBody } from "./format.ts";
import { Sources } from "./sources.ts";

interface RunProps {
  /** Null until the trace is loaded. A panel then has only its title. */
  readonly run: Run | null;
}

export function StepDetails({ step, run }: RunProps & { readonly step: StoryStep }): JSX.Element {
  const { role, message, operation, sentence, at } = step;
  if (message !== undefined && (role === "told" || role === "lost")) {
    return <MessageDetails id={message} run={run} />;
  }
  const isClientOperation = step.node !== undefined && role !== "killed" && role !== "restarted";
  if (operation !== undefined && isClientOperation)
    return <OperationDetails index={operation} run={run} hidesSource />;
  return (
    <Panel title={sentence}>
      <p>at {formatTime(at)}</p>
    </Panel>
  );
}

export function MessageDetails({ id, run }: RunProps & { readonly id: number }): JSX.Element {
  const message = run?.messages.get(id);
  const correctSource = useContext(Sources);
  const source = correctSource(id, message?.source);
  return (
    <Panel title={`Message ${id}`}>
      {run !== null && message !== undefined && (
        <>
          <p>
            {senderOf(message)}
            {message.writer !== undefined && ` (as ${message.src})`} → {message.dest}, sent at{" "}
            {formatTime(message.at)}
            {source !== undefined && ` by ${formatSource(source)}`}
          </p>
          <Delivery message={message} run={run} />
          <pre>{formatBody(viewReceivedBody(message))}</pre>
        </>
      )}
    </Panel>
  );
}

const DROP_REASONS = {
  partition: "lost in the partition",
  "one-way": "lost in a one-way partition",
  loss: "lost",
  down: "lost because the receiver was down",
};

function Delivery({ message, run }: { readonly message: SendEvent; readonly run: Run }): JSX.Element {
  const deliveredAt = run.deliveries.get(message.id);
  if (deliveredAt !== undefined) return <p>arrived {formatDuration(deliveredAt - message.at)} later</p>;
  const drop = run.drops.get(message.id);
  if (drop === undefined) return <p>never arrived</p>;
  return (
    <p class="bad">
      {DROP_REASONS[drop.reason]} at {formatTime(drop.at)}
    </p>
  );
}

interface OperationProps extends RunProps {
  /** The index in the history of the operation's invocation or completion. */
  readonly index: number;
  /**
   * Set for story steps, which cite their own source line. That line may differ from the one in the trace.
   */
  readonly hidesSource?: boolean;
}

export function OperationDetails({ index, run, hidesSource = false }: OperationProps): JSX.Element {
  const event = run?.operationEvents.get(index);
  const request = event?.request === undefined ? undefined : run?.messages.get(event.request);
  const reply = event?.reply === undefined ? undefined : run?.messages.get(event.reply);
  const correctSource = useContext(Sources);
  const start = request?.at ?? event?.at ?? 0;
  return (
    <Panel title={`Operation ${index}`}>
      {event !== undefined && (
        <p>
          {describeStart(event, start)}
          {reply !== undefined && `, took ${formatDuration(event.at - start)}`}
        </p>
      )}
      {request !== undefined && <Body label="request" message={request} />}
      {reply !== undefined && (
        <Body
          label="reply"
          message={reply}
          source={hidesSource ? undefined : correctSource(reply.id, reply.source)}
        />
      )}
    </Panel>
  );
}

/** A history or Maelstrom's log may name neither the client nor the node. */
function describeStart({ client = "a client", node }: OperationEvent, start: Nanoseconds): string {
  const time = formatTime(start);
  return node === undefined ? `at ${time}` : `${client} at ${node}, ${time}`;
}

interface BodyProps {
  readonly label: string;
  readonly message: SendEvent;
  readonly source?: SendEvent["source"];
}

function Body({ label, message, source }: BodyProps): JSX.Element {
  return (
    <>
      <p class="caption">
        {label}: message {message.id}
        {source !== undefined && `, sent by ${formatSource(source)}`}
      </p>
      <pre>{formatBody(viewReceivedBody(message))}</pre>
    </>
  );
}

interface PanelProps {
  readonly title: string;
  readonly children: ComponentChildren;
}

export function Panel({ title, children }: PanelProps): JSX.Element {
  return (
    <div class="details">
      <p class="title">{title}</p>
      {children}
    </div>
  );
}
