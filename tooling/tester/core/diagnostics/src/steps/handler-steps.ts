/**
 * Shows the messages that nodes sent while handling a story's operations, with their outcomes. These often
 * reveal the bug even if we have no detector for it. In this story about a wrong read, we add the middle
 * step:
 *
 *     c1 asks n0 to read key 0
 *     lin-kv replies to n0 that key 0 is 5
 *     n0 returns 3
 */
import { isSameDatum } from "@gossip-glomers/checkers";
import {
  bodyField,
  exchangeOf,
  fingerprintFields,
  isService,
  MessageIndex,
  type Operation,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import { listScalars, mayCarry } from "../evidence/carriers.ts";
import {
  findTrigger,
  type HandlerExchange,
  hasFailed,
  listHandlerExchanges,
} from "../evidence/handler-exchanges.ts";
import { containsError } from "../evidence/message-body.ts";
import { listWrittenValues } from "../evidence/operation-values.ts";
import { findInvocation } from "../evidence/operations.ts";
import { findServiceCall, identifyServiceKey } from "../evidence/service-calls.ts";
import type { Step } from "../finding/story.ts";
import { bodyValue } from "../wording/phrase.ts";
import { findStepMessage, listStepMessages } from "./arrange.ts";
import { hasFields } from "./causal-past.ts";
import { quotedStep } from "./quoted-steps.ts";

// A handler may retry a thousand times, so we show only its last exchanges. The limit is highest for the
// handler that sent the wrong reply.
const MAX_FAILURES = 3;
const MAX_EXCHANGES_OF_WRONG_REPLY = 4;
const MAX_OTHER_EXCHANGES = 2;

export interface HandlerSteps {
  /** Lost messages and refused calls. */
  readonly failures: readonly Step[];
  readonly others: readonly Step[];
}

/** An operation in the story, with the exchanges made to serve it (newest first). */
interface Handler {
  readonly operation: Operation;
  readonly exchanges: readonly HandlerExchange[];
}

/**
 * Returns steps for the messages that were sent to serve the operations in `steps`. Each list starts with its
 * most important step.
 */
export function quoteHandlers(run: Run, steps: readonly Step[], key?: string): HandlerSteps {
  const wrong = steps.find(({ isWrong }) => isWrong);
  // Add nothing to a story about goroutines, because the trace does not say which goroutine sent a message.
  if (wrong?.visit !== undefined) return { failures: [], others: [] };
  // Add nothing if the story explains why a node went silent, because it already shows the relevant calls.
  if (steps.some(({ precedesSilence }) => precedesSilence)) return { failures: [], others: [] };
  const operations = listOperations(run, wrong === undefined ? steps : [wrong, ...steps]);
  const handlers = operations.map((operation) => ({
    operation,
    exchanges: listHandlerExchanges(run, operation, key)
      .filter(({ request }) => !isUnrelatedCall(run, request, operation, steps))
      .toReversed(),
  }));
  const failures = handlers.flatMap((handler) => selectFailures(run, handler, steps));
  const serviceKeys = listRelevantServiceKeys(run, handlers, steps);
  const others = handlers.flatMap((handler) => {
    const isWrong = handler.operation.index === wrong?.operation;
    const limit = isWrong ? MAX_EXCHANGES_OF_WRONG_REPLY : MAX_OTHER_EXCHANGES;
    return rankExchanges(handler, steps, serviceKeys).slice(0, limit);
  });

  const written = operations
    .flatMap(listWrittenValues)
    .filter(([, writtenKey]) => key === undefined || writtenKey === key)
    .flatMap(([value]) => listScalars(value).map((scalar) => bodyValue(scalar)));
  const quoteExchanges = (exchanges: readonly HandlerExchange[]) =>
    exchanges.flatMap(listInformativeMessages).map((message) => quotedStep(run, message, key, written));
  // Prefer failed messages to the node that sent the wrong reply.
  const rank = ({ request }: HandlerExchange) => (request.dest === wrong?.node ? 0 : 1);
  const shownFailures = failures.toSorted((a, b) => rank(a) - rank(b)).slice(0, MAX_FAILURES);
  return { failures: quoteExchanges(shownFailures), others: quoteExchanges(others) };
}

/**
 * Whether a service call is irrelevant to the story. Two conditions must hold: the story blames an update to
 * a different key, and we cannot trace the call to `operation`.
 */
function isUnrelatedCall(run: Run, call: SendEvent, operation: Operation, steps: readonly Step[]): boolean {
  const rootCause = steps.find(({ isRootCause }) => isRootCause);
  const blamed = rootCause && findServiceCall(run, findStepMessage(run, rootCause));
  if (blamed === undefined || blamed.type === "read" || !isService(call.dest)) return false;
  if (identifyServiceKey({ request: call }) === identifyServiceKey(blamed)) return false;
  return findTrigger(run, call) !== exchangeOf(run, operation.index).request;
}

/** Returns one event per client operation, preferring the completion if the story shows it. */
function listOperations(run: Run, steps: readonly Step[]): readonly Operation[] {
  const byRequest = new Map<number, Operation>();
  for (const { operation } of steps) {
    const event = operation === undefined ? undefined : run.operationEvents.get(operation);
    if (event?.request === undefined) continue;
    if (event.op.type !== "invoke" || !byRequest.has(event.request)) byRequest.set(event.request, event.op);
  }
  return [...byRequest.values()];
}

/**
 * Selects a handler's last failed exchange on each link. Skips a lost request if the story already shows a
 * loss on that link.
 */
function selectFailures(run: Run, handler: Handler, steps: readonly Step[]): readonly HandlerExchange[] {
  const { operation, exchanges } = handler;
  const wrong = steps.find(({ isWrong }) => isWrong);
  const failures = exchanges.filter((exchange) => {
    if (!hasFailed(exchange)) return false;
    const { request, reply } = exchange;
    if (reply !== undefined) return true;
    const isLossOnSameLink = ({ role, node, to }: Step) =>
      role === "lost" && node === senderOf(request) && to === request.dest;
    if (steps.some(isLossOnSameLink)) return false;
    // Filter out heartbeats, which may be sent at the same time as the relevant messages.
    const isCall = MessageIndex.of(run).isRequest(request);
    const isRelevant = isCall || appearsInStory(request.dest, steps) || carriesWrite(request, operation);
    return isRelevant && !wasRedelivered(run, request, operation, wrong);
  });
  return keepFirst(failures, ({ request, outcome }) => `${senderOf(request)} ${request.dest} ${outcome}`);
}

/**
 * Whether another message delivered the lost write before the wrong reply was sent. We can prove this only if
 * no other operation wrote the same value.
 */
function wasRedelivered(run: Run, lost: SendEvent, operation: Operation, wrong: Step | undefined): boolean {
  const { value, index } = findInvocation(run, operation);
  if (wrong === undefined || value === null || !mayCarry(lost, value)) return false;
  const isRepeated = run.history.some(
    (other) => other.type === "invoke" && other.index !== index && isSameDatum(other.value, value),
  );
  if (isRepeated) return false;
  const messageIndex = MessageIndex.of(run);
  return messageIndex
    .deliveriesBetween(lost.dest, messageIndex.sendPosition(lost), messageIndex.positionAt(wrong.at + 1) - 1)
    .some(({ message }) => typeOf(message) === typeOf(lost) && mayCarry(message, value));
}

/**
 * Lists the relevant service keys. A key is relevant if the story cites it, or if a handler may have stored
 * its write there.
 */
function listRelevantServiceKeys(
  run: Run,
  handlers: readonly Handler[],
  steps: readonly Step[],
): ReadonlySet<string> {
  const messageIndex = MessageIndex.of(run);
  const calls = listStepMessages(run, steps).map((message) => messageIndex.requestOf(message) ?? message);
  for (const { operation, exchanges } of handlers) {
    const storingExchange = exchanges.find(({ request }) => storesWrite(request, operation));
    if (storingExchange !== undefined) calls.push(storingExchange.request);
  }
  return new Set(
    calls.filter(({ dest }) => isService(dest)).map((request) => identifyServiceKey({ request })),
  );
}

/**
 * Ranks the exchanges that did not fail. The call that stores the write comes first, then calls on the
 * service keys in `serviceKeys`, then replies that contain an error, then the rest.
 */
function rankExchanges(
  { operation, exchanges }: Handler,
  steps: readonly Step[],
  serviceKeys: ReadonlySet<string>,
): readonly HandlerExchange[] {
  const relevant = exchanges.filter((exchange) => {
    const { request, outcome } = exchange;
    if (hasFailed(exchange)) return false;
    // Skip a service call that the story already shows, because the reply's step would only repeat the call.
    const isCited = steps.some(({ message }) => message === request.id);
    if (isService(request.dest) && isCited) return false;
    if (outcome === "answered") return true;
    // The handler did not wait for a reply, so the message matters only for its effect on the receiver.
    if (isService(request.dest)) return typeOf(request) !== "read";
    return steps.some(({ role, node, at }) => role !== "told" && node === request.dest && request.at <= at);
  });
  const rank = ({ request, reply }: HandlerExchange) => {
    if (storesWrite(request, operation)) return 0;
    if (serviceKeys.has(identifyServiceKey({ request }))) return 1;
    return containsError(reply?.body) ? 2 : 3;
  };
  const distinct = keepFirst(
    relevant,
    ({ request, reply }) =>
      `${request.dest} ${fingerprintFields(request)} ${reply && fingerprintFields(reply)}`,
  );
  return distinct.toSorted((a, b) => rank(a) - rank(b));
}

function storesWrite(call: SendEvent, operation: Operation): boolean {
  if (!isService(call.dest)) return false;
  const stored = bodyField(call, "to") ?? bodyField(call, "value");
  if (stored === undefined) return false;
  return listWrittenValues(operation).some(([value]) => mayCarry({ body: { stored } }, value));
}

function carriesWrite(message: SendEvent, operation: Operation): boolean {
  return listWrittenValues(operation).some(([value, key]) => mayCarry(message, [value, key ?? null]));
}

function appearsInStory(node: string, steps: readonly Step[]): boolean {
  return steps.some((step) => step.node === node);
}

function keepFirst<Item>(items: readonly Item[], identify: (item: Item) => string): readonly Item[] {
  return [...Map.groupBy(items, identify).values()].flatMap((group) => group.slice(0, 1));
}

/**
 * Picks which messages of an exchange to show. Omits empty acknowledgements. Also omits a service request,
 * because the step for its reply already describes the request.
 */
function listInformativeMessages({ request, reply, outcome }: HandlerExchange): readonly SendEvent[] {
  if (reply === undefined) return [request];
  if (outcome === "lost") return [request, reply];
  if (isService(request.dest)) return [reply];
  return outcome === "refused" || (outcome === "answered" && hasFields(reply)) ? [request, reply] : [request];
}
