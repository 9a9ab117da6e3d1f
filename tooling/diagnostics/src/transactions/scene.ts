/** What every explanation of transactions begins with: a run with its transactions, and who did what. */

import {
  type ClientOrder,
  type ElleAnalysis,
  formatValue,
  isWrite,
  type MicroOperation,
  type MissedWrite,
  precedes,
  type Run,
  readsOfKey,
  type Transaction,
} from "@gossip-glomers/checkers";
import type { Datum } from "@gossip-glomers/history";
import { nameHandler } from "../evidence/handling.ts";

export type Entry = { readonly [name in "node" | "key" | "value"]: string };
export type Write = Pick<MissedWrite, "to" | "toStep">;

export class Scene {
  readonly run: Run;
  readonly transactions: readonly Transaction[];
  readonly isList: boolean;
  /** The client order that the requested models respect. */
  readonly order: ClientOrder;

  constructor(
    run: Run,
    { transactions, workload }: Pick<ElleAnalysis, "transactions" | "workload">,
    order: ClientOrder,
  ) {
    this.order = order;
    this.run = run;
    this.transactions = transactions;
    this.isList = workload.write === "append";
  }

  /** Whether the requested models oblige `reader` to see `writer` merely because that came earlier. */
  mustSee(reader: Transaction, writer: Transaction): boolean {
    return precedes(this.order, writer, reader);
  }

  who({ completion }: Transaction): string {
    return nameHandler(this.run, completion);
  }

  clientOf({ completion, process }: Transaction): string {
    return this.run.operationEvents.get(completion.index)?.client ?? `process ${process}`;
  }

  /** A step as claims have it. */
  entry(transaction: Transaction, { key, value }: MicroOperation): Entry {
    return { node: this.who(transaction), key: formatValue(key), value: formatValue(value) };
  }

  /** Every read of the key of a step, with its transaction. */
  readsOf(step: MicroOperation): readonly Pick<MissedWrite, "from" | "fromStep">[] {
    return this.transactions.flatMap((from) =>
      readsOfKey(from.steps, step).map((fromStep) => ({ from, fromStep })),
    );
  }

  /** Who wrote a value to the key of a step. */
  writeOf({ keyIdentity }: MicroOperation, value: Datum | undefined): Write | undefined {
    const isMeant = (step: MicroOperation): boolean =>
      isWrite(step) && step.keyIdentity === keyIdentity && step.value === value;
    const to = this.transactions.find(({ steps }) => steps.some(isMeant));
    const toStep = to?.steps.find(isMeant);
    return to && toStep && { to, toStep };
  }
}
