/**
 * Jepsen's bank test. Transfers move money between accounts, and every read must find all of it, with no
 * account overdrawn. At first, account 0 holds all the money.
 */
import { defineWorkload, t } from "../define/index.ts";

const ACCOUNTS = [0, 1, 2, 3, 4, 5, 6, 7];
const TOTAL = 100;
const MAX_AMOUNT = 5;

export default defineWorkload({
  name: "bank",
  messages: {
    transfer: {
      request: { from: t.integer, to: t.integer, amount: t.integer },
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
    for (const call of history) {
      if (call.type !== "read" || call.outcome !== "ok") continue;
      let total = 0;
      for (const [account, balance] of Object.entries(call.reply.balances)) {
        if (balance === null) yield { message: `Account ${account} has no balance.`, calls: [call] };
        else if (balance < 0)
          yield { message: `Account ${account} is overdrawn: ${balance}.`, calls: [call] };
        total += balance ?? 0;
      }
      if (total !== TOTAL) yield { message: `The balances add up to ${total}, not ${TOTAL}.`, calls: [call] };
    }
  },
});
