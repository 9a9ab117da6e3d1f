/** Connects event-triggered faults, scripted or aimed, to the nodes' sends and disk calls. */
import { isExactRecord } from "@gossip-glomers/trace";
import type { Envelope } from "../network/message.ts";
import { aimFaults } from "./aimed-faults.ts";
import { restartOften, stallOften } from "./brief-faults.ts";
import type { Cluster } from "./cluster.ts";
import type { SimulationConfig } from "./config.ts";
import { moveCut } from "./moving-cut.ts";
import type { NodeRecorder } from "./node-recorder.ts";
import { DEFAULT_RECOVERY_NS, listRandomFaults } from "./phases.ts";
import type { ScriptedFault } from "./script.ts";
import { type NodeEvent, Triggers, type TriggersOptions } from "./triggers.ts";

/**
 * Matches the message types that a script can name. A type must be a single word. Numbers are excluded,
 * because scripts parse them as counts.
 */
const NAMEABLE_TYPE = /^[A-Za-z_][\w.:/-]*$/;

/**
 * Call this when the main phase begins. Faults stop being triggered at the time limit, or when the returned
 * function is called.
 */
export function startTriggeredFaults(
  config: SimulationConfig,
  cluster: Cluster,
  nodeRecorder: NodeRecorder,
  interject: TriggersOptions["interject"],
): () => void {
  const { clock, network, nodes, script, hasBriefFaults = false, recovery = DEFAULT_RECOVERY_NS } = config;
  const scripted = (script?.faults ?? []).filter(({ point }) => point !== undefined);
  const { aimed } = listRandomFaults(config);
  if (scripted.length === 0 && aimed.length === 0) return () => {};

  const triggers = new Triggers({ clock, cluster, interject });
  const allNodes = new Set(nodes);
  network.watchSends((when, message) => {
    const { src, dest } = message;
    if (allNodes.has(src)) triggers.notice(src, { when, event: "send", type: readType(message) }, dest);
    return !cluster.isHalted(src);
  });
  nodeRecorder.watchDisks((node, when, event) => triggers.notice(node, { when, event, type: null }));

  const stop = (): void => {
    triggers.clear();
    network.watchSends(null);
    nodeRecorder.watchDisks(null);
  };
  triggers.runAfter(config.timeLimit, stop);
  for (const fault of scripted) armScriptedCrash(fault, triggers, config);
  const mayDuplicate = (config.impairment?.duplicate ?? 0) > 0;
  for (const { kind, interval } of aimed) {
    const random = config.random.split("aimed faults").split(kind);
    const options = { triggers, nodes, interval, recovery, mayDuplicate, random };
    if (kind === "partition" && config.isCutMoving === true) moveCut(options);
    else if (hasBriefFaults && kind === "straggle") stallOften(options);
    else if (hasBriefFaults && (kind === "kill" || kind === "power-loss")) restartOften(kind, options);
    else aimFaults(kind, options);
  }
  return stop;
}

function armScriptedCrash(
  { verb, point, targets, from, to }: ScriptedFault,
  triggers: Triggers,
  { clock, maxTriggerWait = Number.POSITIVE_INFINITY }: SimulationConfig,
): void {
  if (point === undefined || (verb !== "kill" && verb !== "power-loss")) return;
  const { occurrence, ...kind } = point;
  const deadline = clock.now() + from + maxTriggerWait;
  for (const target of targets) {
    let count = 0;
    const crashIfDue = (event: NodeEvent): boolean => {
      if (event.node !== target || event.at > deadline) return false;
      count += 1;
      return count >= occurrence && triggers.crash(verb, event, to - from);
    };
    triggers.runAfter(from, () => triggers.arm(kind, crashIfDue));
  }
}

function readType({ body }: Envelope): string | null {
  const type = isExactRecord(body) ? body.type : null;
  return typeof type === "string" && NAMEABLE_TYPE.test(type) ? type : null;
}
