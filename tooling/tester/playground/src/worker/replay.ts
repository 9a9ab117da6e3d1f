/**
 * Replays a failed run with the CLI's recorder, which collects the executed lines for the report's code
 * listing. The recording is valid only if the replay produces the same events as the original run.
 */

import { withVirtualTimeDefaults } from "@gossip-glomers/challenges";
import { isStormFinding } from "@gossip-glomers/diagnostics";
import {
  type CreateEnvironment,
  collectSimulationOutput,
  inVirtualTime,
  parseTestArguments,
  splitShellWords,
} from "@gossip-glomers/engine";
import type { Recorder, ScriptRecorder } from "@gossip-glomers/javascript/recorder";
import type { Node } from "@gossip-glomers/protocol";
import {
  annotateExecutions,
  isAboutValue,
  listShownExecutions,
  planRecording,
  toFailure,
} from "@gossip-glomers/report";
import {
  parseTrace,
  type RunCode,
  runOfEvents,
  type SourceLocation,
  type TraceEvent,
} from "@gossip-glomers/trace";
import { evaluateServer, FIRST_PID } from "./load-module.ts";
import type { ReplayRequest } from "./messages.ts";
import { createNodeScope } from "./node-scope.ts";
import { NULL_OBSERVER } from "./observe-node.ts";
import { createSenderLocator, locateError } from "./sender-locator.ts";
import { SOURCE_FILE, setStackTraceLimit } from "./stack.ts";

type RecorderBundle = typeof import("../recorder/bundle.ts");

/** This limit is far below the CLI's, because a browser tab has less memory. */
const MAX_RECORDED_LINES = 200_000;

/** Returns null if the replay differs from the run, throws or is too large. */
export function replay(
  request: ReplayRequest,
  bundle: RecorderBundle,
  maxLines: number = MAX_RECORDED_LINES,
): Promise<RunCode | null> {
  return recordCode(request, bundle, maxLines).catch(() => null);
}

async function recordCode(
  { source, options, seed, trace, finding }: ReplayRequest,
  bundle: RecorderBundle,
  maxLines: number,
): Promise<RunCode | null> {
  setStackTraceLimit();
  const run = runOfEvents(parseTrace(trace).events);
  const failure = toFailure(finding, run);
  if (failure.steps.length === 0) return null;
  const plan = planRecording(failure, run, isStormFinding(finding));
  const recorder = new bundle.Recorder();
  recorder.focusOn(plan.messages, plan.topic);

  const end = new AbortController();
  const write = (event: TraceEvent): void => {
    recorder.write(event);
    if (event.at > plan.until || recorder.lineCount > maxLines) end.abort();
  };
  const replayed = await collectSimulationOutput({
    options: withVirtualTimeDefaults(
      parseTestArguments([...splitShellWords(options), "--module", SOURCE_FILE]),
    ),
    seed,
    environment: createRecordedEnvironment(source, recorder, bundle),
    signal: end.signal,
    trace: { write },
  });
  const print = (events: readonly TraceEvent[]): string =>
    [...bundle.printComparedEvents(events, plan.until)].join("\n");
  if (recorder.lineCount > maxLines || print(replayed.events) !== print(run.events)) return null;

  const sources = [{ file: SOURCE_FILE, text: source }];
  const recorded = annotateExecutions(recorder.select(plan), failure.steps, run, true);
  const executions = isAboutValue(failure, run)
    ? listShownExecutions(failure, { sources, executions: recorded }, run)
    : recorded;
  return executions.length === 0 ? null : { sources, executions };
}

/**
 * Creates a simulated cluster whose nodes run the instrumented source, and report their lines to `recorder`.
 */
function createRecordedEnvironment(
  source: string,
  recorder: Recorder,
  bundle: RecorderBundle,
): CreateEnvironment {
  const code = bundle.compileWithHooks(source, SOURCE_FILE);
  const processes = new Map<object, ScriptRecorder>();
  let current: ScriptRecorder | undefined;
  let nextPid = FIRST_PID;

  function listStack(): readonly SourceLocation[] {
    const stack = locateError(new Error());
    // JavaScriptCore's stacks have no lines, so fall back to the running statement.
    const statement = current?.running?.latest?.statement;
    return stack.length > 0 || statement === undefined
      ? stack
      : [{ file: SOURCE_FILE, line: statement.line }];
  }

  return (environmentOptions) => {
    const environment: ReturnType<CreateEnvironment> = inVirtualTime(
      {
        instantiate: (running) => (node: Node) => {
          const system = { node: running.name, now: () => environment.clock.now() };
          const process = recorder.addProcess(system, (log) => new bundle.ScriptRecorder(log, { listStack }));
          processes.set(running, process);
          const scope = createNodeScope(node.runtime, nextPid++, NULL_OBSERVER);
          const hooks = { [bundle.HOOKS_GLOBAL]: bundle.createHooks(() => process) };
          bundle.recordInput(evaluateServer(code, scope, hooks), process)(node);
        },
      },
      {
        guard: {
          enter: () => () => {},
          runAsNode(running, work) {
            current = processes.get(running);
            current?.beginTurn();
            return work();
          },
        },
        createLocator: (node) => createSenderLocator(node, code, () => listStack()[0]),
        locateError,
      },
    )(environmentOptions);
    return environment;
  };
}
