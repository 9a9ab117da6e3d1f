/**
 * Interactive `challenges --watch`. The user presses keys to see hints, the task or the list of parts, or to
 * switch parts. To switch, we run the same commands that we normally suggest after a pass. Their safeguards
 * therefore still apply: for example, `glomers new` refuses a non-empty folder.
 */
import type { Part } from "@gossip-glomers/challenges";
import { layOutCommand, layOutOffer } from "../../terminal/command-layout.ts";
import type { Context } from "../../terminal/context.ts";
import { type ExitCode, exitCode } from "../../terminal/exit-code.ts";
import type { RoundResult } from "../../watch/runner.ts";
import { type WatchedCommand, watchAndRepeat } from "../../watch/watch.ts";
import type { ProgramTable } from "../assign/assign-programs.ts";
import type { ChallengesOptions } from "../command-options.ts";
import { HINT_COUNT, renderHintText, renderLastHintNote, renderTaskText } from "../print/render-task.ts";
import { formatCommandIn, formatStep, listCreateArguments, type NextAction } from "./format-step.ts";
import { getSharedArguments } from "./next-step.ts";
import { renderCourseList } from "./render-course.ts";
import { type Key, renderPrompt, renderStage } from "./render-stage.ts";
import { readStage, type Stage } from "./stage.ts";

export interface CourseTools {
  readonly readKey: NonNullable<Context["readKey"]>;
  readonly runCommand: Context["runCommand"];
}

/** A key binding. `perform` returns null to keep waiting for keys. */
interface Action extends Key {
  readonly perform: () => Effect | Promise<Effect>;
}

/**
 * What watch mode does after a key press: rerun the tests, stop watching this part, or (null) wait for
 * another key.
 */
type Effect = "repeat" | "stop" | null;

export function watchCourse(
  command: WatchedCommand,
  table: ProgramTable,
  options: ChallengesOptions,
  tools: CourseTools,
  context: Context,
): Promise<ExitCode> {
  return new CourseWatch(table, options, tools, context).run(command);
}

class CourseWatch {
  readonly #table: ProgramTable;
  readonly #options: ChallengesOptions;
  readonly #tools: CourseTools;
  readonly #context: Context;
  /**
   * The context for commands that we suggest or run on the user's behalf. It keeps the shell's working
   * directory, even after watch mode moves to another folder.
   */
  readonly #shell: Context;
  /** The number of hints that the user has seen, by the part's id. */
  readonly #hintCounts = new Map<string, number>();
  /** The user's position in the course after the latest round. */
  #stage: Stage | null = null;
  #chosenStep: NextAction | null = null;

  constructor(table: ProgramTable, options: ChallengesOptions, tools: CourseTools, context: Context) {
    this.#table = table;
    this.#options = options;
    this.#tools = tools;
    this.#context = context;
    this.#shell = { ...context, directory: context.shellDirectory ?? context.directory };
  }

  async run(command: WatchedCommand): Promise<ExitCode> {
    const code = await watchAndRepeat(command, this.#context, (round, signal) => this.#prompt(round, signal));
    const step = this.#chosenStep;
    if (step === null) {
      this.#printResumeCommand();
      return code;
    }
    // Pass `--store` on when switching folders, because progress tracking expects every folder to use the
    // same store name.
    const words = step.kind === "stay" ? step.words : getSharedArguments(this.#options).store;
    const args = ["challenges", step.part.id, "--watch", ...words];
    const directory = "folder" in step ? step.folder : this.#context.directory;
    const shellDirectory = this.#shell.directory;
    return this.#tools.runCommand(args, { ...this.#context, directory, shellDirectory });
  }

  async #prompt(round: RoundResult, signal: AbortSignal): Promise<"repeat" | "stop"> {
    const { output } = this.#context;
    const stage = await readStage(this.#table, this.#options, round, this.#context);
    const isNewPart = stage.part !== this.#stage?.part;
    this.#stage = stage;
    this.#printLines(renderStage(stage, isNewPart, this.#shell));
    let effect: Effect = null;
    while (effect === null) {
      const actions = this.#listActions(stage);
      const prompt = renderPrompt(stage, actions, this.#shell);
      // A dumb terminal has keys, but no status line.
      if (output.interactive) output.status(prompt);
      else output.print(prompt);
      const pressed = await this.#tools.readKey(signal);
      output.status(null);
      if (pressed === null) return "repeat";
      effect = (await actions.find(({ key }) => key === pressed)?.perform()) ?? null;
    }
    return effect;
  }

  #listActions(stage: Stage): readonly Action[] {
    const { part, hasPassed, nextStep, skipStep, backStep, solved } = stage;
    const { output } = this.#context;
    const actions: Action[] = [];
    if (nextStep !== null)
      actions.push({
        key: "n",
        label: `next part (${nextStep.part.id})`,
        perform: () => this.#takeStep(nextStep),
      });
    if (!hasPassed) actions.push(this.#createHintAction(part));
    actions.push(
      { key: "t", label: "task", perform: () => this.#printTask(part) },
      { key: "l", label: "list", perform: () => this.#printLines(renderCourseList(solved, part, output)) },
      { key: "r", label: "run again", perform: () => "repeat" },
    );
    if (skipStep !== null)
      actions.push({
        key: "s",
        label: `skip to ${skipStep.part.id}`,
        perform: () => this.#takeStep(skipStep),
      });
    if (backStep !== null)
      actions.push({
        key: "b",
        label: `back to ${backStep.part.id}`,
        perform: () => this.#takeStep(backStep),
      });
    return [...actions, { key: "q", label: "quit", perform: () => "stop" }];
  }

  #createHintAction(part: Part): Action {
    const number = (this.#hintCounts.get(part.id) ?? 0) + 1;
    if (number > HINT_COUNT)
      return { key: "h", label: "all hints", perform: () => this.#printSeenHints(part) };
    const perform = (): Effect => {
      this.#hintCounts.set(part.id, number);
      const { output } = this.#context;
      const ending = number === HINT_COUNT ? ["", ...renderLastHintNote(output)] : [];
      return this.#printLines([...renderHintText(part, number, output), ...ending]);
    };
    return { key: "h", label: `hint ${number} of ${HINT_COUNT}`, perform };
  }

  /**
   * Prints the task and the hints revealed so far. The hints need reprinting, because each round clears the
   * screen.
   */
  #printTask(part: Part): Effect {
    this.#printLines([renderTaskText(part, undefined, this.#context.output)]);
    return this.#printSeenHints(part);
  }

  #printSeenHints(part: Part): Effect {
    for (let number = 1; number <= (this.#hintCounts.get(part.id) ?? 0); number++)
      this.#printLines(renderHintText(part, number, this.#context.output));
    return null;
  }

  async #takeStep(step: NextAction): Promise<Effect> {
    const { output } = this.#context;
    if (step.kind === "name program") {
      const advice = `Challenge ${step.part.id} needs another program. Quit, and name it:`;
      return this.#printLines([layOutOffer(advice, formatStep(step, this.#shell), output)]);
    }
    if (step.kind === "create") {
      // Print only errors, because the next round clears the screen anyway.
      const quiet: Context = { ...this.#shell, output: { ...output, print: () => {} } };
      const code = await this.#tools.runCommand(listCreateArguments(step, this.#shell), quiet);
      if (code !== exitCode.valid) return null;
    }
    // Stop watching this part. `run` then starts watching the chosen one.
    this.#chosenStep = step;
    return "stop";
  }

  /**
   * Prints the command that resumes this part, because the one in the shell's history would restart at the
   * original part.
   */
  #printResumeCommand(): void {
    const { directory, argv, programArgs, output } = this.#context;
    const words = [...argv, ...(programArgs.length > 0 ? ["--", ...programArgs] : [])];
    output.print(
      layOutCommand(`To continue later: ${formatCommandIn(directory, words, this.#shell)}`, output),
    );
  }

  #printLines(lines: readonly string[]): Effect {
    if (lines.length > 0) this.#context.output.print(["", ...lines].join("\n"));
    return null;
  }
}
