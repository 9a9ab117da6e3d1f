/** Renders a part's task and its hints for the terminal. */
import { findCondition, getTask, listLimitConditions, type Part } from "@gossip-glomers/challenges";
import {
  formatExamples,
  type Reference,
  serviceReferences,
  workloadReferences,
} from "@gossip-glomers/protocol/internal/reference";
import { createStyle, type PartStatus, renderStatusSuffix, wrapText } from "@gossip-glomers/report/terminal";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { getWorkload } from "@gossip-glomers/runner/parts/part-options";
import { labelCommand, layOutCommand } from "../../terminal/command-layout.ts";
import type { Output } from "../../terminal/context.ts";

type Screen = Pick<Output, "columns" | "colours" | "interactive">;

/** Longer lines of prose are hard to read, however wide the terminal is. */
const MAX_PROSE_COLUMNS = 100;

const HINT_TITLES = ["a question", "the idea", "the steps of a solution"] as const;
export const HINT_COUNT = HINT_TITLES.length;

const CODE_OR_TERM = /`[^`]+`|\*([^*]+)\*/g;

const REFERENCES: ReadonlyMap<string, Reference> = new Map(Object.entries(workloadReferences));

const SERVICE_NOTE =
  "Keys and values may be any JSON. With `create_if_not_exists`, a `cas` of a missing key sets it to `to`, and does not fail.";

/** Returns a name such as `challenge 3b, broadcast on five nodes`. */
export function namePart({ id, what }: Part): string {
  return `challenge ${id}, ${what}`;
}

/** Returns the task in a few indented lines. */
export function renderGoal({ id }: Part, screen: Screen): readonly string[] {
  return renderProse(getTask(id).goal, screen, "  ");
}

export function renderLimits(part: Part, screen: Screen): readonly string[] {
  const limits = listLimitConditions(part).map(({ text }) => text);
  return renderList([...limits, ...listAims(part)], screen);
}

function renderList(items: readonly string[], screen: Screen): readonly string[] {
  return items.flatMap((text) => renderProse(text, screen, "  - "));
}

export function offerTask({ id }: Part, screen: Screen): string {
  return layOutCommand(`Full task: ${getCliName()} challenges ${id} --list`, screen);
}

export function buildHintCommand({ id }: Part, number = 1): string {
  return `${getCliName()} challenges ${id} --hint${number === 1 ? "" : ` ${number}`}`;
}

/**
 * Renders everything that the user needs to solve an official part.
 *
 * @param startCommand - the command that creates or enters a project for this part. Set only if the current
 * folder has no node.
 */
export function renderTask(
  part: Part,
  status: PartStatus | undefined,
  screen: Screen,
  startCommand?: string,
): string {
  const commands = [
    startCommand === undefined
      ? labelCommand("Run", `${getCliName()} challenges ${part.id}`, screen)
      : labelCommand("Begin", startCommand, screen),
    labelCommand("Hint", buildHintCommand(part), screen),
    labelCommand("Details", `${getCliName()} workloads ${getWorkload(part)}`, screen),
    labelCommand("Source", `https://fly.io/dist-sys/${part.id}/`, screen),
    labelCommand("", `Options for the official tester, Maelstrom: ${part.args}`, screen),
  ];
  return `${renderTaskText(part, status, screen)}\n\n${commands.join("\n")}`;
}

/** Renders the task without the commands that follow it. */
export function renderTaskText(part: Part, status: PartStatus | undefined, screen: Screen): string {
  const { goal, details, service } = getTask(part.id);
  const { bold } = createStyle(screen.colours).palette;
  const sections = [
    [bold(`Challenge ${part.id}, ${part.what}`) + renderStatusSuffix(status, screen)],
    ...[goal, ...details].map((paragraph) => renderProse(paragraph, screen)),
  ];
  if (part.id === "1") sections.push([bold("Message format"), ...renderProtocol(screen)]);
  sections.push([
    bold("Requests that your node receives, and its replies"),
    ...renderRequests(listRpcs(part), screen),
  ]);
  if (service !== undefined) {
    sections.push([
      bold(`Requests that your node can send to ${service}, and its replies`),
      ...renderRequests(serviceReferences[service].rpcs, screen),
      ...renderProse(SERVICE_NOTE, screen, "  "),
    ]);
  }
  if (part.id !== "1") {
    const note = `Only message bodies are shown; see challenge 1 for the full format. In a project from \`${getCliName()} new\`, the library fills in \`msg_id\` and \`in_reply_to\`. The project's README shows how to use it.`;
    sections.push(renderProse(note, screen));
  }
  const conditions = part.conditions.map(({ text, details = "" }) => `${text} ${details}`.trim());
  sections.push([bold("To pass"), ...renderList(conditions, screen), ...renderLimits(part, screen)]);
  return sections.map((lines) => lines.join("\n")).join("\n\n");
}

function renderProtocol(screen: Screen): readonly string[] {
  const renderParagraph = (text: string): readonly string[] => renderProse(text, screen, "  ");
  return [
    ...renderParagraph(
      "A node reads messages from stdin and writes messages to stdout, each as one line of JSON. It logs to stderr. A message has a sender, a receiver and a *body*. A reply repeats its request’s `msg_id` as `in_reply_to`. The first request, `init`, contains the node’s own ID and the IDs of all nodes:",
    ),
    '    {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}',
    '    {"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}',
    ...renderParagraph(
      `The library from \`${getCliName()} new\` does all of this. Your code receives the request body, and builds the reply body.`,
    ),
  ];
}

/** Omits the error replies if the part requires every request to succeed. */
function listRpcs(part: Part): Reference["rpcs"] {
  const rpcs = REFERENCES.get(getWorkload(part))?.rpcs ?? [];
  const forbidsErrors = findCondition(part, "low-availability") !== null;
  return forbidsErrors ? rpcs.map((rpc) => ({ ...rpc, errors: [] })) : rpcs;
}

function renderRequests(rpcs: Reference["rpcs"], screen: Screen): readonly string[] {
  return rpcs.flatMap((rpc) => [
    ...renderProse(`${rpc.type}: ${rpc.description}`, screen, "  "),
    ...formatExamples(rpc).map((line) => `    ${line}`),
  ]);
}

/** Describes the goals that compare this part with another. Missing such a goal causes only a warning. */
function listAims({ limit }: Part): readonly string[] {
  const comparisons = (limit ?? []).filter((requirement) => "lessThanPart" in requirement);
  return comparisons.map(
    ({ lessThanPart }) =>
      `Aim for fewer messages per client request (msgs/op) than your ${lessThanPart} solution. Otherwise, the part passes with a warning.`,
  );
}

/** @param number - from 1 to `HINT_COUNT` */
export function renderHint(part: Part, number: number, screen: Screen): string {
  const nextTitle = HINT_TITLES[number];
  const ending =
    nextTitle === undefined
      ? renderLastHintNote(screen)
      : [layOutCommand(`The next hint gives ${nextTitle}: ${buildHintCommand(part, number + 1)}`, screen)];
  return [...renderHintText(part, number, screen), "", ...ending].join("\n");
}

export function renderLastHintNote(screen: Screen): readonly string[] {
  const note = `That was the last hint. In a project from \`${getCliName()} new\`, the README shows how to reply, send messages and call a key-value store in your language.`;
  return renderProse(note, screen);
}

/** Renders a hint without the commands that follow it. */
export function renderHintText(part: Part, number: number, screen: Screen): readonly string[] {
  const { question, idea, outline } = getTask(part.id);
  const { bold } = createStyle(screen.colours).palette;
  const steps = outline.flatMap((step, index) => renderProse(step, screen, `${index + 1}. `));
  const texts = [renderProse(question, screen), renderProse(idea, screen), steps];
  const title = `Hint ${number} of ${HINT_COUNT} for ${namePart(part)}: ${HINT_TITLES[number - 1]}`;
  return [bold(title), "", ...(texts[number - 1] ?? [])];
}

/**
 * Wraps text, and prints each `*term*` in bold. Code keeps its backticks. The first line starts with
 * `prefix`, and later lines are indented to match.
 */
export function renderProse(text: string, { columns, colours }: Screen, prefix = ""): readonly string[] {
  const { bold } = createStyle(colours).palette;
  const styled = text.replace(CODE_OR_TERM, (span, term?: string) =>
    term === undefined ? span : bold(term),
  );
  const lines = wrapText(styled.replaceAll("’", "'"), Math.min(columns, MAX_PROSE_COLUMNS) - prefix.length);
  return lines.map((line, index) => (index === 0 ? prefix : " ".repeat(prefix.length)) + line);
}
