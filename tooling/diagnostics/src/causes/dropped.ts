import { getOrAdd, type Run } from "@gossip-glomers/checkers";
import { isClient } from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import type { WrittenValue } from "../evidence/written-values.ts";
import { allFaultSteps } from "../steps/fault-steps.ts";
import { type Box, lossOf } from "./box.ts";
import { type Explanation, namesOf } from "./missing.ts";
import type { Terms } from "./rule.ts";
import { RULES, type RuleName } from "./rules.ts";

/** A rule that does as the node did. */
interface Fit {
  readonly name: RuleName;
  readonly terms: Terms;
}

/** Fewer facts may be missing for any reason. */
const ENOUGH = 2;

/** Many facts are dropped by one box, and its rule is the same for all. */
const known = new WeakMap<Box, Fit | null>();

/** Undefined if no rule explains which facts came out of the box. */
export function whyDropped(run: Run, box: Box, fact: WrittenValue): Omit<Explanation, "link"> | undefined {
  const fit = getOrAdd(known, box, () => fitOf(box));
  const entered = box.entered.get(fact)?.message;
  if (!fit || entered === undefined || box.out.has(fact)) return undefined;
  const { name: rule, terms } = fit;
  const { node, to } = box;
  const loss = lossOf(box, RULES[rule].model(terms, box), fact);
  // A few may be missing beside those that the rule drops, as a message just went out.
  if (RULES[rule].isOfValues && loss === undefined) return undefined;
  const from = isClient(entered.src) ? null : entered.src;
  const messages = [entered, loss?.message].flatMap((message) => message?.id ?? []);
  const journal = Journal.of(run);
  const death = loss?.kind === "killed" ? journal.timeAt(loss.at) : undefined;
  const { advice, what, deed } = RULES[rule];
  if ((what ?? deed) === undefined && to !== null)
    return { claims: [{ kind: "value-not-sent-to-peer", from: node, to, ...namesOf(fact) }], advice };
  return {
    claims: [{ kind: "value-dropped-by-rule", node, to, rule, terms, from, ...namesOf(fact), messages }],
    advice,
    // What was not kept at all went wrong inside, where nobody sees it.
    ...(loss?.message === undefined || loss.message === entered ? {} : { guilty: loss.message.id }),
    steps: allFaultSteps(run)
      .filter((step) => step.node === node && step.at === death)
      .map((step) => ({ ...step, isGuilty: true })),
  };
}

/** The first rule whose model lets out the same facts as the node did. */
function fitOf(box: Box): Fit | null {
  const names = Object.keys(RULES).filter((name): name is RuleName => name in RULES);
  const missing = [...box.entered.keys()].filter((fact) => !box.out.has(fact)).length;
  for (const name of names) {
    const { terms = () => [{}], model, isOfValues = false, cases = ENOUGH } = RULES[name];
    if (missing < cases || !(box.isUnderstood || isOfValues)) continue;
    const fitting = terms(box).find((one) => box.fits(() => model(one, box)));
    if (fitting !== undefined) return { name, terms: fitting };
  }
  return null;
}
