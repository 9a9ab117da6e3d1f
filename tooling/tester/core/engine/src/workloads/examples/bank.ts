/**
 * Jepsen's bank test. Transfers move money between accounts, and every read must find all of it, with no
 * account overdrawn. At first, account 0 holds all the money.
 */
import { defineWorkload, t } from "../define/index.ts";

const ACCOUNTS = [0, 1, 2, 3, 4, 5, 6, 7];
const TOTAL = 100;
const MAX_AMOUNT = 5;
const ALLOWS_OVERDRAFT = false;

export default defineBank(TOTAL);

export function defineBank(expectedTotal: number) {
  return defineWorkload({
    name: "bank",
    messages: {
      transfer: {
        // Accept any JSON, because histories from other tools may identify accounts by name.
        request: { from: t.json, to: t.json, amount: t.integer },
        errors: { "insufficient-funds": 22 },
      },
      read: { reply: { balances: t.record(t.nullable(t.integer)) }, readOnly: true },
    },
    generate({ random, index }) {
      if (random.float() < 0.5) return { type: "read" };
      // Early transfers come from the first accounts, since the others are still empty.
      const from = random.integer(Math.min(ACCOUNTS.length, 1 + Math.floor(index / 10)));
      const to = random.choice(ACCOUNTS.filter((account) => account !== from));
      return { type: "transfer", from, to, amount: 1 + random.integer(MAX_AMOUNT) };
    },
    final: () => [{ type: "read" }],
    *invariant(history) {
      const reads = history.filter((call) => call.type === "read").filter((call) => call.outcome === "ok");
      for (const read of reads) {
        const { balances } = read.reply;
        for (const [account, balance] of Object.entries(balances)) {
          if (balance === null) {
            yield { name: "missing-balance", message: `Account ${account} has no balance.`, calls: [read] };
          } else if (balance < 0 && !ALLOWS_OVERDRAFT) {
            yield {
              name: "overdraft",
              message: `Account ${account} is overdrawn: ${balance}.`,
              calls: [read],
            };
          }
        }
        const total = sum(balances);
        if (total === expectedTotal) continue;
        const message = `The balances add up to ${total}, not ${expectedTotal}.`;
        yield { name: "wrong-total", message, calls: [read] };
      }
    },
  });
}

function sum(balances: { readonly [account: string]: number | null }): number {
  let total = 0;
  for (const balance of Object.values(balances)) total += balance ?? 0;
  return total;
}
