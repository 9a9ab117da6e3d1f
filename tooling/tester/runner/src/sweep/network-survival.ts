/**
 * Learns which network settings make a run "dead" (almost no operations succeed), so that a sweep spends few
 * seeds on them.
 *
 * For example, Raft never keeps a leader if its election timeout is below the round-trip time, and such a run
 * tests nothing. We do not know the program's timeouts, so we count dead runs per setting, such as
 * `--latency 100`. We then use rejection sampling: the more dead runs a draw's worst setting has caused, the
 * more likely we are to redraw. Without dead runs, every seed keeps its first draw.
 */
import type { TestOptions } from "@gossip-glomers/engine";
import { Random } from "@gossip-glomers/simulator";

export type Network = Pick<
  TestOptions,
  "latencyMs" | "loss" | "reorderMs" | "slowMs" | "nemesis" | "faults" | "nemesisIntervalSeconds"
>;

export interface SettingRecord {
  /** For example `100 ms of latency`. */
  readonly setting: string;
  readonly runs: number;
  readonly deadRuns: number;
}

/** Never exclude a setting entirely, because some bugs need a network on which the cluster barely works. */
const MIN_ACCEPTANCE = 0.05;
/**
 * A setting's acceptance probability is its survival rate to this power. For example, a survival rate of 1/2
 * gives 1/8.
 */
const SURVIVAL_EXPONENT = 3;

export class NetworkSurvival {
  readonly #records = new Map<string, SettingRecord>();

  add(network: Network, isDead: boolean): void {
    // If the run combined several kinds of outage, count it only against that combination. It could be dead
    // at any latency, so it says nothing about the link settings.
    const outageSettings = listOutageSettings(network);
    for (const setting of outageSettings.length > 0 ? outageSettings : listLinkSettings(network)) {
      const { runs, deadRuns } = this.#records.get(setting) ?? { runs: 0, deadRuns: 0 };
      this.#records.set(setting, { setting, runs: runs + 1, deadRuns: deadRuns + Number(isDead) });
    }
  }

  /** Draws runs for the seed until rejection sampling accepts one. */
  choose<Run extends Network>(seed: number, draw: (attempt: number) => Run): Run {
    const random = Random.fromSeed(seed).split("acceptance");
    for (let attempt = 0; ; attempt++) {
      const run = draw(attempt);
      if (random.float() < this.#computeAcceptance(run)) return run;
    }
  }

  /** Lists the settings that made most of their runs dead, lowest survival rate first. */
  listDeadlySettings(): readonly SettingRecord[] {
    const deadly = [...this.#records.values()].filter((record) => estimateSurvival(record) < 0.5);
    return deadly.sort((a, b) => estimateSurvival(a) - estimateSurvival(b));
  }

  #computeAcceptance(network: Network): number {
    const settings = [...listOutageSettings(network), ...listLinkSettings(network)];
    const records = settings.flatMap((setting) => this.#records.get(setting) ?? []);
    const survival = Math.min(1, ...records.map(estimateSurvival));
    return Math.max(MIN_ACCEPTANCE, survival ** SURVIVAL_EXPONENT);
  }
}

/**
 * Estimates a setting's survival rate, adding one imaginary surviving run as a prior. Otherwise a single dead
 * run would rule out all of its settings.
 */
function estimateSurvival({ runs, deadRuns }: SettingRecord): number {
  return 1 - deadRuns / (runs + 1);
}

/**
 * Treats a combination of several outage kinds as one setting. Returns no setting for a single kind: the
 * sweep must test every kind, so none may be penalized.
 */
function listOutageSettings({ nemesis, faults, nemesisIntervalSeconds }: Network): readonly string[] {
  const outages = [...nemesis, ...faults].filter((kind) => kind !== "clock");
  return outages.length > 1 ? [`${outages.length} kinds of fault every ${nemesisIntervalSeconds} s`] : [];
}

function listLinkSettings({ latencyMs, loss, reorderMs, slowMs }: Network): readonly string[] {
  const settings = [`${latencyMs} ms of latency`];
  if (loss > 0) settings.push(`a loss of ${loss}`);
  if (reorderMs > 0) settings.push(`${reorderMs} ms of reordering`);
  if (slowMs.size > 0) settings.push(`a node that is ${Math.max(...slowMs.values())} ms slower`);
  return settings;
}
