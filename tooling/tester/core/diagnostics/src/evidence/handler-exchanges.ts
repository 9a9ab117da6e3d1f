/**
 * Lists the messages that nodes sent for a client's operation, each with its reply and its outcome.
 *
 * A message does not name the client request that caused it, and its payload may be unreadable. We attribute
 * a message to a request if the node sent it while handling the request, and one of these holds:
 *
 * - It was sent right after the request arrived, or right after an attributed message got its reply.
 * - It may carry the operation's data.
 * - It is a service call that may concern the operation's key.
 */
import {
  bodyField,
  type Datum,
  exchangeOf,
  findOutcome,
  fingerprintMessage,
  isClient,
  isService,
  MessageIndex,
  type Nanoseconds,
  type Operation,
  type Run,
  type SendEvent,
  senderOf,
  type TracePosition,
  typeOf,
} from "@gossip-glomers/trace";
import { mayCarry } from "./carriers.ts";
import { findInvocation } from "./operations.ts";
import { KEY_DOES_NOT_EXIST, printKey } from "./service-calls.ts";
import { mayConcernKey } from "./service-keys.ts";

export interface HandlerExchange {
  readonly request: SendEvent;
  readonly reply: SendEvent | undefined;
  /**
   * "lost" if the network dropped either message. "open" if the handler replied before this request was
   * answered.
   */
  readonly outcome: "answered" | "refused" | "lost" | "open";
}

/** A request, and the position at which its handler replied or its client gave up. */
interface Handler {
  readonly request: SendEvent;
  readonly end: TracePosition;
}

/**
 * The data and key of a client's operation. We use them to recognise the messages sent for that operation.
 */
interface OperationData {
  readonly data: Datum;
  readonly key: string | undefined;
}

/**
 * If a node sends a message within this time of receiving another, we treat the send as a reaction. We also
 * look for replication messages for this long after a handler replies.
 */
export const REACTION_NS: Nanoseconds = 1e6;

/**
 * Returns the exchanges that the client's node started for the operation. If the node waited for a peer's
 * reply, that peer's exchanges are listed next.
 *
 * @param key selects one key, if the operation has several
 */
export function listHandlerExchanges(
  run: Run,
  operation: Operation,
  key?: string,
): readonly HandlerExchange[] {
  const messageIndex = MessageIndex.of(run);
  const { request } = exchangeOf(run, operation.index);
  if (request === undefined || !run.deliveries.has(request.id)) return [];
  const reply = exchangeOf(run, operation.index).reply ?? messageIndex.replyTo(request);
  const end =
    reply === undefined ? messageIndex.positionAt(operation.time + 1) - 1 : messageIndex.sendPosition(reply);
  const operationData = { data: key ?? findInvocation(run, operation).value, key };

  const exchanges: HandlerExchange[] = [];
  const peerEndsByRequest = new Map<string, TracePosition>();
  for (const exchange of listOwnExchanges(run, { request, end }, operationData)) {
    exchanges.push(exchange);
    if (exchange.reply === undefined || exchange.outcome === "open") continue;
    const peer = { request: exchange.request, end: messageIndex.sendPosition(exchange.reply) };
    // Skip a duplicate request if the peer is still handling an earlier copy. In a forwarding loop, thousands
    // of handlers overlap, and we would list the same messages for every handler.
    const fingerprint = fingerprintMessage(peer.request);
    if (messageIndex.arrivalPosition(peer.request) < (peerEndsByRequest.get(fingerprint) ?? 0)) continue;
    peerEndsByRequest.set(fingerprint, peer.end);
    exchanges.push(...listOwnExchanges(run, peer, operationData));
  }
  return exchanges;
}

export function hasFailed({ outcome }: HandlerExchange): boolean {
  return outcome === "lost" || outcome === "refused";
}

/**
 * Follows a chain of calls and replies back to the message that started the chain. Each call must directly
 * follow exactly one incoming message. Otherwise the trigger is ambiguous, and we return undefined.
 */
export function findTrigger(run: Run, call: SendEvent): SendEvent | undefined {
  const messageIndex = MessageIndex.of(run);
  let reaction = call;
  for (;;) {
    const input = findOnlyInput(run, reaction);
    if (input === undefined) return undefined;
    const earlierCall = messageIndex.requestOf(input);
    if (earlierCall === undefined) return input;
    if (earlierCall.id >= reaction.id) return undefined;
    reaction = earlierCall;
  }
}

/**
 * Returns the message that the sender received just before `sent`. Returns undefined if there were none or
 * several.
 */
export function findOnlyInput(run: Run, sent: SendEvent): SendEvent | undefined {
  const messageIndex = MessageIndex.of(run);
  const since = messageIndex.positionAt(sent.at - REACTION_NS);
  const [input, ...otherInputs] = messageIndex.deliveriesBetween(
    senderOf(sent),
    since,
    messageIndex.sendPosition(sent),
  );
  return otherInputs.length === 0 ? input?.message : undefined;
}

/** Lists the exchanges that one node started for the operation, by the rules at the top of this file. */
function listOwnExchanges(
  run: Run,
  handler: Handler,
  operationData: OperationData,
): readonly HandlerExchange[] {
  const messageIndex = MessageIndex.of(run);
  const node = handler.request.dest;
  const start = messageIndex.arrivalPosition(handler.request);
  const afterReply = messageIndex.positionAt(messageIndex.timeAt(handler.end) + REACTION_NS) - 1;
  const inputs = new Set([handler.request]);
  const exchanges: HandlerExchange[] = [];
  for (const request of messageIndex.sentBetween(node, start, Math.max(handler.end, afterReply))) {
    if (isClient(request.dest) || request.dest === node || messageIndex.requestOf(request) !== undefined)
      continue;
    const isDuringHandling = messageIndex.sendPosition(request) <= handler.end;
    const isOwn =
      isReaction(messageIndex, request, inputs) || (isDuringHandling && isAbout(run, request, operationData));
    if (!isOwn) continue;
    const reply = messageIndex.replyTo(request);
    if (reply !== undefined) inputs.add(reply);
    if (isService(request.dest) && !isAbout(run, request, operationData)) continue;
    if (isUpdateForSend(messageIndex, request, handler)) continue;
    exchanges.push({ request, reply, outcome: classifyOutcome(run, request, handler.end) });
  }
  return exchanges;
}

function isReaction(messageIndex: MessageIndex, message: SendEvent, inputs: ReadonlySet<SendEvent>): boolean {
  const since = messageIndex.positionAt(message.at - REACTION_NS);
  const lastInput = messageIndex
    .deliveriesBetween(senderOf(message), since, messageIndex.sendPosition(message))
    .at(-1);
  return lastInput !== undefined && inputs.has(lastInput.message);
}

/**
 * Whether `call` is a service update made while the node was handling both a poll and a `send`. Such an
 * update belongs to the `send`, because a poll stores nothing.
 */
function isUpdateForSend(messageIndex: MessageIndex, call: SendEvent, handler: Handler): boolean {
  if (typeOf(handler.request) !== "poll" || !isService(call.dest) || typeOf(call) === "read") return false;
  const sentAt = messageIndex.sendPosition(call);
  return messageIndex.deliveriesBetween(senderOf(call), 0, sentAt).some(({ message }) => {
    const reply = typeOf(message) === "send" ? messageIndex.replyTo(message) : undefined;
    return reply !== undefined && sentAt < messageIndex.sendPosition(reply);
  });
}

function isAbout(run: Run, message: SendEvent, { data, key }: OperationData): boolean {
  if (!isService(message.dest)) return mayCarry(message, data);
  return key === undefined || mayConcernKey(run, printKey(message), key);
}

function classifyOutcome(
  run: Run,
  request: SendEvent,
  handlerEnd: TracePosition,
): HandlerExchange["outcome"] {
  const { kind, reply } = findOutcome(run, request);
  if (kind === "request-lost" || kind === "reply-lost") return "lost";
  if (reply === undefined) return "open";
  // "No such key" is an ordinary result of a read.
  if (kind === "refused" && bodyField(reply, "code") !== KEY_DOES_NOT_EXIST) return "refused";
  return MessageIndex.of(run).arrivalPosition(reply) <= handlerEnd ? "answered" : "open";
}
