/**
 * Applies random user actions to two tabs that share one storage. The model is a list of the code that was in an
 * editor when it passed grading, or just before something replaced it. If the user typed that code, it must stay
 * restorable for ever.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { createTabStorage, FakeStorage } from "../../test/fake-storage.ts";
import { getSolution, getStarterCode } from "../lessons/sources.ts";
import { getStep, type Step } from "../lessons/steps.ts";
import type { SavedWork } from "./saved-work.ts";
import { Session } from "./session.ts";
import { createWorkspace } from "./workspace.ts";

const STEPS = [getStep("3b"), getStep("3c")] as const;

const ACTIONS = [
  "append",
  "rewrite",
  "pass",
  "show solution",
  "reset",
  "restore",
  "open link",
  "change step",
  "reload",
  "fill or free the storage",
] as const;

interface Tab {
  readonly saved: SavedWork;
  readonly session: Session;
}

interface Promised {
  readonly step: Step;
  readonly code: string;
  /** The tab that has said that it cannot save, and so must keep the code in memory. Null if it was saved. */
  unsavedIn: SavedWork | null;
}

function openTab(storage: FakeStorage, step: Step): Tab {
  const saved = storage.openTab();
  const loaded = { workspace: saved.loadWorkspace(step), link: null, hash: `#${step.id}` };
  return { saved, session: new Session(saved, createTabStorage(), loaded) };
}

const actions = fc.array(
  fc.record({ tab: fc.constantFrom(0, 1), action: fc.constantFrom(...ACTIONS), choice: fc.nat(5) }),
  { maxLength: 40, size: "max" },
);

test("code that the user typed can be restored, if it passed or something replaced it", async () => {
  const oldWork = {
    "glomers code 3c": "// old code",
    "glomers earlier 3c": "// old backup",
    "glomers passed 3c": "// old pass",
  };
  await fc.assert(
    fc.property(fc.boolean(), actions, (hasOldWork, script) => {
      const storage = new FakeStorage(hasOldWork ? oldWork : {});
      const typed = new Set(storage.items.values());
      let promised: Promised[] = [...typed].map((code) => ({ step: STEPS[1], code, unsavedIn: null }));
      const tabs: [Tab, Tab] = [openTab(storage, STEPS[1]), openTab(storage, STEPS[1])];

      for (const [index, { tab, action, choice }] of script.entries()) {
        const { session, saved } = tabs[tab];
        const { code } = session.workspace;
        const step = getStep(session.workspace.step);
        const chosenStep = STEPS[choice % STEPS.length] ?? step;
        const promiseCode = (): void => {
          if (typed.has(code)) promised.push({ step, code, unsavedIn: saved });
        };
        switch (action) {
          case "append":
          case "rewrite": {
            const edited = `${action === "append" ? code : ""}// edit ${index}\n`;
            typed.add(edited);
            session.editCode(edited);
            break;
          }
          case "pass":
            if (session.isLinkCode) break;
            saved.savePassedCode(step, code);
            promiseCode();
            break;
          case "show solution":
          case "reset":
            session.replaceCode(action === "reset" ? getStarterCode(step) : getSolution(step));
            promiseCode();
            break;
          case "restore":
            session.replaceCode(saved.listVersions(step)[choice]?.code ?? code);
            promiseCode();
            break;
          case "open link":
            session.open({
              workspace: { ...createWorkspace(chosenStep), code: "// theirs" },
              link: "opened",
              hash: "#a link",
            });
            promiseCode();
            break;
          case "change step":
            session.openStep(chosenStep);
            promiseCode();
            break;
          case "reload":
            // The user has seen the warning, and gives up the code that is only in this tab's memory.
            promised = promised.filter(({ unsavedIn }) => unsavedIn !== saved);
            tabs[tab] = openTab(storage, step);
            break;
          case "fill or free the storage":
            storage.isFull = !storage.isFull;
            break;
        }

        for (const promise of promised) {
          if (promise.unsavedIn?.hasUnsavedCode === false) promise.unsavedIn = null;
          const versions = (promise.unsavedIn ?? storage.openTab()).listVersions(promise.step);
          expect(versions.map((version) => version.code)).toContain(promise.code);
        }
      }
    }),
    { numRuns: 300 },
  );
});
