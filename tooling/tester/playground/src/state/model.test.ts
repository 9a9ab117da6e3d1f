/**
 * Applies random user actions to two tabs of one browser, while results arrive late and out of order. The model is
 * what each tab must show, the code and settings with which each step must open, and the versions that must stay
 * restorable.
 */
import { setImmediate } from "node:timers/promises";
import type { FinishedRun } from "@gossip-glomers/report/play";
import * as fc from "fast-check";
import { expect, onTestFinished, test, vi } from "vitest";
import { FakeRunner, formatInputs, isPassing, readInputs } from "../../test/fake-runner.ts";
import { createTabStorage, FakeStorage } from "../../test/fake-storage.ts";
import { assertFinished, editSolution, runWorkspace } from "../../test/run-in-node.ts";
import { getSolution, getStarterCode } from "../lessons/sources.ts";
import { getStep } from "../lessons/steps.ts";
import { loadWorkspace } from "../workspace/load-workspace.ts";
import type { SavedWork } from "../workspace/saved-work.ts";
import { Session } from "../workspace/session.ts";
import { encodeLink } from "../workspace/share-link.ts";
import { createWorkspace, type Workspace } from "../workspace/workspace.ts";
import { hasPassed } from "./grader.ts";
import { Tab } from "./tab.ts";

const STEP_IDS = ["5c", "5b"];
const BEHAVIOURS = ["correct", "wasteful", "fragile", "broken"];

const WEIGHTS = {
  edit: 3,
  solve: 2,
  undo: 2,
  "change settings": 4,
  "restore code": 1,
  "show solution": 1,
  "open link": 2,
  "open step": 1,
  "show failure": 2,
  "end preview": 1,
  "press Run": 1,
  reload: 2,
  "share and reload": 1,
  "pause typing": 2,
  "deliver one result": 5,
  "deliver all results": 3,
};
type Action = keyof typeof WEIGHTS;

interface TabModel {
  /** Has a baseline only if it came from a link. */
  workspace: Workspace;
  isLink: boolean;
  preview: Pick<Workspace, "options" | "seed" | "baseline"> | null;
  readonly undoStack: string[];
  /** The code that the tab typed since its code was last replaced. The next edit may overwrite only this. */
  draft: string | null;
}

interface BrowserTab {
  readonly tab: Tab;
  readonly saved: SavedWork;
  readonly tabStorage: ReturnType<typeof createTabStorage>;
  readonly model: TabModel;
  /** The responses that the tab's two runners still owe. */
  readonly pending: (() => void)[];
}

function pick<Item>(items: readonly Item[], choice: number): Item {
  const item = items[choice % items.length];
  if (item === undefined) throw new Error("there is nothing to pick");
  return item;
}

async function finishTimers(): Promise<void> {
  vi.runAllTimers();
  await setImmediate();
}

class Browser {
  readonly tabs: BrowserTab[] = [];
  readonly #storage = new FakeStorage();
  readonly #validRun: FinishedRun;
  readonly #ownByStep = new Map(STEP_IDS.map((id) => [id, createWorkspace(getStep(id))]));
  /** The code that has solved a step, in the format of `#listVersions`. */
  readonly #passed = new Set<string>();

  constructor(validRun: FinishedRun) {
    this.#validRun = validRun;
  }

  async openTab(): Promise<void> {
    const model = { workspace: this.#getOwn("5c"), isLink: false, preview: null, undoStack: [], draft: null };
    this.tabs.push(await this.#loadPage("#5c", createTabStorage(), model));
  }

  /** Applies an action, and checks that it removed no version except a draft that the user typed over. */
  async act(index: number, action: Action, choice: number): Promise<void> {
    if (action === "solve") {
      await this.act(index, "edit", choice % 2);
      return this.act(index, "deliver all results", 0);
    }
    const { model } = pick(this.tabs, index);
    const isTyping = action === "edit" || action === "undo";
    const typedOver = isTyping ? `${model.workspace.step} ${model.draft}` : null;
    const kept = this.#listVersions().filter((version) => version !== typedOver || this.#passed.has(version));
    await this.#apply(index, action, choice);
    expect(this.#listVersions(), "the user's versions").toEqual(expect.arrayContaining(kept));
    for (const id of STEP_IDS) this.#passed.add(`${id} ${this.#storage.getItem(`glomers passed ${id}`)}`);
  }

  #listVersions(): readonly string[] {
    const saved = this.#storage.openTab();
    return STEP_IDS.flatMap((id) => saved.listVersions(getStep(id)).map(({ code }) => `${id} ${code}`));
  }

  async #apply(index: number, action: Exclude<Action, "solve">, choice: number): Promise<void> {
    const { tab, saved, model, pending } = pick(this.tabs, index);
    const { session } = tab;
    const { step, code } = model.workspace;
    switch (action) {
      case "edit":
      case "undo": {
        const edited = action === "edit" ? `// ${pick(BEHAVIOURS, choice)} ${index}` : model.undoStack.pop();
        if (edited === undefined) break;
        if (action === "edit") model.undoStack.push(code);
        tab.editCode(edited, choice === 0);
        this.#expectCode(model, edited, session.isPreview);
        if (!session.isLinkCode) model.draft = edited;
        break;
      }
      case "restore code":
      case "show solution": {
        const version = saved.listVersions(getStep(step))[choice]?.code ?? getStarterCode(getStep(step));
        const restored = action === "show solution" ? getSolution(getStep(step)) : version;
        session.replaceCode(restored);
        model.draft = null;
        if (model.isLink) this.#expectOpened(model, this.#getOwn(step), false);
        this.#expectCode(model, restored, session.isPreview);
        break;
      }
      case "change settings": {
        // There are few values, so that a tab often returns to settings that it has already run.
        const change = choice < 6 ? { seed: 2 + (choice % 2) } : { options: `--latency ${choice}` };
        session.changeSettings(change);
        if (model.preview !== null) {
          model.preview = { ...model.preview, ...change };
          break;
        }
        model.workspace = { ...model.workspace, ...change };
        const { options, seed } = model.workspace;
        if (!model.isLink) this.#ownByStep.set(step, { ...this.#getOwn(step), options, seed });
        break;
      }
      case "open link": {
        const shared = {
          step: "5c",
          code: `// ${pick(BEHAVIOURS, choice)}, from a link`,
          options: "--latency 77",
          seed: 9,
          baseline: choice < 4 ? "// wasteful, from a link" : undefined,
        };
        session.open(await loadWorkspace(await encodeLink(shared), saved));
        this.#expectOpened(model, shared, true);
        break;
      }
      case "open step":
        session.openStep(getStep(pick(STEP_IDS, choice)));
        this.#expectOpened(model, this.#getOwn(pick(STEP_IDS, choice)), false);
        break;
      case "show failure": {
        const failure = tab.screen.grading?.failure;
        if (failure == null) break;
        tab.showFailure(failure);
        const { options, seed, baseline } = failure.workspace;
        model.preview = { options, seed, baseline };
        break;
      }
      case "end preview":
        session.endPreview();
        model.preview = null;
        break;
      case "press Run":
        tab.runNow();
        break;
      case "reload":
        if (!model.isLink && code === getStarterCode(getStep(step))) {
          model.workspace = { ...model.workspace, code: this.#getOwn(step).code };
        }
        await this.#reload(index, session.hash);
        break;
      case "share and reload": {
        const shown = this.#getExpectedWorkspace(model);
        const hash = await encodeLink(tab.screen.workspace);
        session.recordSharedLink(hash);
        // Sharing a test's settings can give the link that is already open, whose state the tab then resumes.
        if (model.isLink && hash !== session.hash) {
          const isOwn = formatInputs(shown) === formatInputs(this.#withOwnBaseline(this.#getOwn(step)));
          this.#expectOpened(model, isOwn ? this.#getOwn(step) : shown, !isOwn);
        }
        await this.#reload(index, hash);
        break;
      }
      case "pause typing":
        await finishTimers();
        break;
      case "deliver one result":
        pending.splice(choice % pending.length, 1)[0]?.();
        break;
      case "deliver all results":
        await this.deliverAll(pending);
        break;
    }
    // The page refreshes after its own changes, and on the `storage` events of the other tab's.
    for (const { tab } of this.tabs) tab.refresh();
    await setImmediate();
  }

  /** Delivers the newest response first. */
  async deliverAll(pending: (() => void)[]): Promise<void> {
    await finishTimers();
    while (pending.length > 0) {
      pending.pop()?.();
      await finishTimers();
    }
  }

  check(): void {
    const saved = this.#storage.openTab();
    for (const [id, own] of this.#ownByStep) {
      expect(formatInputs(saved.loadWorkspace(getStep(id))), "the user's saved work").toBe(formatInputs(own));
    }
    for (const { tab, model } of this.tabs) {
      const { workspace, run, grading } = tab.screen;
      const expected = this.#getExpectedWorkspace(model);
      expect(formatInputs(workspace), "the workspace on screen").toBe(formatInputs(expected));
      expect(tab.session.link === "opened", "the notice about a link").toBe(model.isLink);
      if (run !== null) expect(readInputs(run.response), "the run's inputs").toBe(formatInputs(expected));
      if (grading === null) continue;

      // Grading begins with seed 1.
      const passes = isPassing({ ...model.workspace, seed: 1 });
      if (hasPassed(grading)) expect(passes, "the code deserves its pass").toBe(true);
      if (grading.failure !== null) expect(passes, "the code passes").toBe(false);
    }
  }

  async #loadPage(hash: string, tabStorage: BrowserTab["tabStorage"], model: TabModel): Promise<BrowserTab> {
    const saved = this.#storage.openTab();
    const pending: (() => void)[] = [];
    const runner = new FakeRunner(pending, this.#validRun);
    const session = new Session(saved, tabStorage, await loadWorkspace(hash, saved));
    const tab = new Tab({ session, saved, runner, gradingRunner: runner, initialRun: null, onChange() {} });
    tab.refresh();
    return { tab, saved, tabStorage, model, pending };
  }

  async #reload(index: number, hash: string): Promise<void> {
    const { tabStorage, model } = pick(this.tabs, index);
    model.preview = null;
    model.undoStack.length = 0;
    model.draft = null;
    this.tabs[index] = await this.#loadPage(hash, tabStorage, model);
  }

  #expectOpened(model: TabModel, workspace: Workspace, isLink: boolean): void {
    if (workspace.step !== model.workspace.step) model.undoStack.length = 0;
    model.workspace = workspace;
    model.isLink = isLink;
    model.draft = null;
    model.preview = null;
  }

  #expectCode(model: TabModel, code: string, keepsPreview: boolean): void {
    const { step } = model.workspace;
    model.workspace = { ...model.workspace, code };
    if (!keepsPreview) model.preview = null;
    if (!model.isLink) this.#ownByStep.set(step, { ...this.#getOwn(step), code });
  }

  #getExpectedWorkspace({ workspace, isLink, preview }: TabModel): Workspace {
    return { ...(isLink ? workspace : this.#withOwnBaseline(workspace)), ...preview };
  }

  #getOwn(stepId: string): Workspace {
    return this.#ownByStep.get(stepId) ?? createWorkspace(getStep(stepId));
  }

  #withOwnBaseline(workspace: Workspace): Workspace {
    const solutions = workspace.step === "5c" ? this.#storage.openTab().listPassedCode(getStep("5b")) : [];
    const baseline = solutions.find((code) => code !== workspace.code) ?? solutions[0];
    return { ...workspace, baseline };
  }
}

const actions = fc.oneof(
  ...(Object.keys(WEIGHTS) as Action[]).map((name) => ({
    arbitrary: fc.constant(name),
    weight: WEIGHTS[name],
  })),
);
const scripts = fc.array(fc.tuple(fc.constantFrom(0, 0, 1), actions, fc.nat(7)), {
  maxLength: 60,
  size: "max",
});

test("a verdict is always that of the code and settings on screen, and the user's versions and settings survive", async () => {
  const options = "-w echo --node-count 1 --time-limit 1 --rate 2 --recovery 0";
  const validRun = await runWorkspace({ step: "1", code: editSolution("1"), options, seed: 1 });
  assertFinished(validRun);
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());

  await fc.assert(
    fc.property(scripts, async (script) => {
      const browser = new Browser(validRun);
      await browser.openTab();
      await browser.openTab();
      for (const [index, action, choice] of script) {
        await browser.act(index, action, choice);
        browser.check();
      }
      // A pass in one tab can change the other's baseline, so both finish twice.
      for (const index of [0, 1, 0, 1]) await browser.act(index, "deliver all results", 0);
      browser.check();
      for (const { tab } of browser.tabs) expect(tab.screen.run, "the last result").not.toBeNull();
    }),
    { numRuns: 60 },
  );
});
