/** Builds small runs of txn-rw-register. */
import { checkRwRegister } from "@gossip-glomers/checkers";
import { type Datum, type ExactRecord, keyword } from "@gossip-glomers/trace";
import type { Finding } from "../../src/finding/finding.ts";
import { type Call, RunBuilder } from "../run-builder.ts";

/** A read has its result as its value. */
export type MicroOp = readonly [f: "r" | "w", key: number, value: number | null];

export class TxnRunBuilder extends RunBuilder {
  begin(node: string, ...microOps: readonly MicroOp[]): Call {
    const txn = microOps.map(([f, key, value]): MicroOp => [f, key, f === "r" ? null : value]);
    return this.call(node, { type: "txn", txn }, toHistoryValue(txn));
  }

  commit(call: Call, ...txn: readonly MicroOp[]): void {
    this.reply(call, { type: "txn_ok", txn }, { type: "ok", value: toHistoryValue(txn) });
  }

  execute(node: string, ...microOps: readonly MicroOp[]): void {
    this.commit(this.begin(node, ...microOps), ...microOps);
  }

  /** Sends a message that a partition drops. */
  lose(src: string, dest: string, body: ExactRecord): void {
    const id = this.send(src, dest, body);
    const at = this.events.pop()?.at ?? 0;
    this.events.push({ kind: "drop", at, id, reason: "partition" });
  }

  /** Leaves out the note that Maelstrom's verdict differs. */
  diagnoseUnder(model: string): readonly Finding[] {
    const findings = this.diagnose((run, options) =>
      checkRwRegister(run, { ...options, consistencyModels: [model] }),
    );
    return findings.filter(({ kind }) => kind !== "verdicts-differ");
  }
}

function toHistoryValue(txn: readonly MicroOp[]): Datum {
  return txn.map(([f, key, value]) => [keyword(f), key, value]);
}
