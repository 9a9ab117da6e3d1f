/** Explains a run that failed during setup. Such a run has no verdict or findings. */
import { checkNodeFaults } from "@gossip-glomers/checkers";
import { isClient, listCrashes, MessageIndex, type Run, type SendEvent, typeOf } from "@gossip-glomers/trace";
import { renderStep, type StoryStep } from "../finding/story.ts";
import { type LogEntry, listEntriesByNode } from "../logs/entries.ts";
import { drawStart } from "../steps/fault-steps.ts";
import { messageStep } from "../steps/steps.ts";
import { createThrowStep } from "../triage/uncaught-error.ts";
import { truncateLine } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import { explainVerdict } from "./explain.ts";

const SETUP_TYPES: readonly string[] = ["init", "topology"];

/**
 * Returns the steps that explain a failed setup: first any node fault, such as a deadlock, and then the
 * failed request.
 */
export function listFailedSetupSteps(run: Run): readonly StoryStep[] {
  const exception = findSetupException(run);
  const thrownStep = exception && renderStep(run, { ...createThrowStep(exception), isRootCause: true });
  if (thrownStep?.visit !== undefined) return [thrownStep];
  const [fault] = explainVerdict(run, checkNodeFaults(run, { maelstromCompat: false }));
  const faultSteps = fault?.story.steps ?? [];
  const request = findFailedRequest(run);
  if (request === undefined) return faultSteps;
  const step = messageStep(run, request);
  return [...faultSteps, { ...step, sentence: render(step.phrase) }];
}

/**
 * Describes the exception that ended the setup, and where it was thrown. Empty unless a node built on our
 * library threw one.
 */
export function describeSetupException(run: Run): readonly Phrase[] {
  const exception = findSetupException(run);
  if (exception?.thrown === undefined) return [];
  const { node, thrown } = exception;
  const request = run.messages.get(thrown.request ?? -1);
  const type = request === undefined ? null : typeOf(request);
  const [frame] = thrown.frames;
  return [
    phrase("threw-in-setup", { node, type, text: truncateLine(thrown.message) }),
    ...(frame === undefined ? [] : [phrase("raised-at", { node, file: frame.file, line: frame.line })]),
    ...describeRestart(run, node),
  ];
}

/** Finds the first exception that prevented a node from starting or from answering a setup request. */
function findSetupException(run: Run): LogEntry | undefined {
  const entries = [...listEntriesByNode(run).values()].flat().sort((a, b) => a.position - b.position);
  return entries.find(({ thrown }) => {
    if (thrown?.origin === "setup") return true;
    const request = run.messages.get(thrown?.request ?? -1);
    return request !== undefined && isClient(request.src) && SETUP_TYPES.includes(typeOf(request));
  });
}

/**
 * Describes a setup failure during a restart. Names the fault that killed the node, and the last fault that
 * lost writes. Returns nothing if the node never restarted.
 */
export function describeRestart(run: Run, node: string): readonly Phrase[] {
  const kills = listCrashes(run, node).filter((fault) => fault.kind === "kill");
  const last = kills.at(-1);
  if (last === undefined) return [];
  const dataLoss = kills.findLast(({ lost }) => lost !== null && lost.length > 0);
  const shown = dataLoss === undefined || dataLoss === last ? [last] : [dataLoss, last];
  const steps = shown.flatMap((fault) => drawStart(run, fault));
  const lines = steps.map(({ phrase: step, at }) => phrase("fault-before-restart", { step, at }));
  return [phrase("failed-in-restart", { node }), ...lines];
}

/**
 * Finds the request that failed the setup. Prefers one that got an error, because an error ends the setup at
 * once, and other nodes may not have had time to reply.
 */
function findFailedRequest(run: Run): SendEvent | undefined {
  const messageIndex = MessageIndex.of(run);
  const requests = [...run.messages.values()].filter(({ src }) => isClient(src));
  const refused = requests.find((request) => {
    const reply = messageIndex.replyTo(request);
    return reply !== undefined && typeOf(reply) === "error";
  });
  return refused ?? requests.find((request) => messageIndex.replyTo(request) === undefined);
}
