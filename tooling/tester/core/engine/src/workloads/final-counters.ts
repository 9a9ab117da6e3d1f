/** The final phase of the counters: Maelstrom's final reads, and more reads until the nodes agree. */
import { checkCounter, findClient, findDisagreement, listFinalCalls } from "@gossip-glomers/checkers";
import { askInTurns, type FinalStage, type OpSpec, phases } from "@gossip-glomers/simulator/workloads";
import { runOfHistory } from "@gossip-glomers/trace";
import {
  askEveryClient,
  computePatience,
  type FinalOptions,
  type FinalPhase,
  mapNodes,
} from "./final-phase.ts";

const finalReads = askEveryClient({ f: "read", value: null });

export const counterFinalPhase: FinalPhase = {
  asksMaelstromsReads: true,
  requiresAgreement: true,
  listStages: (options) => [...finalReads.listStages(options), readUntilAgreement(options)],
};

function readUntilAgreement(options: FinalOptions): FinalStage {
  const { concurrency, nodes, recoverySeconds } = options;
  return (history) => {
    const doNodesAgree = (): boolean =>
      findDisagreement(
        listFinalCalls(history),
        ({ invocation }) => findClient(invocation, concurrency) % nodes.length,
      ) === null;
    // Skip this stage if a total is wrong, because the run fails even if the nodes later agree.
    if (doNodesAgree() || checkCounter(runOfHistory([...history])).valid === false) return phases();
    const turns = mapNodes(options, (thread) => ({
      thread,
      createOp: (): OpSpec => ({ f: "read", value: null, final: true }),
      isSettledBy: doNodesAgree,
    }));
    return askInTurns(turns, "any", computePatience(recoverySeconds));
  };
}
