import { expect, test } from "vitest";
import { createTabStorage, FakeStorage } from "../../test/fake-storage.ts";
import { getSolution, getStarterCode } from "../lessons/sources.ts";
import { getStep } from "../lessons/steps.ts";
import { loadWorkspace } from "./load-workspace.ts";
import { SavedWork } from "./saved-work.ts";
import { Session } from "./session.ts";
import { encodeLink } from "./share-link.ts";
import { BufferedStorage } from "./storage.ts";
import { createWorkspace } from "./workspace.ts";

const step = getStep("3c");
const defaults = createWorkspace(step);

async function open(saved: SavedWork, hash = "#3c", tabStorage = createTabStorage()): Promise<Session> {
  return new Session(saved, tabStorage, await loadWorkspace(hash, saved));
}

function listCode(saved: SavedWork): readonly string[] {
  return saved.listVersions(step).map(({ code }) => code);
}

// Browsers hold work under the keys in the next three tests. Never change them here.
test("work that release 0.5.0 saved opens, and survives new work", async () => {
  const saved = new FakeStorage({
    "glomers step": "3c",
    "glomers code 3c": "// current",
    "glomers solved 3c": "// solved",
    "glomers earlier 3c": "// earlier",
  }).openTab();
  const session = await open(saved, "");
  expect(session.workspace).toEqual({ ...defaults, code: "// current" });
  expect(saved.loadSolvedCode(step)).toBe("// solved");
  expect(saved.hasPassed(step, "// solved")).toBe(false);

  session.editCode("// new");
  session.replaceCode(getSolution(step));
  saved.savePassedCode(step, getSolution(step));
  expect(listCode(saved)).toEqual(["// new", "// current", "// earlier", "// solved"]);
});

test("work that was saved as versions opens, even beside a malformed entry", async () => {
  const saved = new FakeStorage({
    "glomers step": "3c",
    "glomers editor 3c": "// second",
    "glomers settings 3c": '{"options":"-w broadcast","seed":9}',
    "glomers passed 3c": "// first",
    "glomers version 3c 1-1": '{"code":"// first","origin":"own","editedAt":1}',
    "glomers version 3c 2-2": '{"code":"// second","origin":"link","editedAt":2}',
    "glomers version 3c 3-3": "{",
  }).openTab();
  const { workspace } = await open(saved, "");
  expect(workspace).toEqual({ step: "3c", code: "// second", options: "-w broadcast", seed: 9 });
  expect(saved.hasPassed(step, "// first")).toBe(true);
  expect(saved.listVersions(step)).toEqual([
    { code: "// second", origin: "link", editedAt: 2 },
    { code: "// first", origin: "own", editedAt: 1 },
  ]);
});

test("the state that a tab saved opens at its own URL, and nowhere else", async () => {
  const state = '{"hash":"#3c","code":"// this tab","options":"-w broadcast","seed":9}';
  const saved = new FakeStorage({ "glomers editor 3c": "// another tab" }).openTab();
  const { workspace } = await open(saved, "#3c", createTabStorage({ "glomers tab": state }));
  expect(workspace).toEqual({ step: "3c", code: "// this tab", options: "-w broadcast", seed: 9 });
  const elsewhere = await open(saved, "#1", createTabStorage({ "glomers tab": state }));
  expect(elsewhere.workspace).toEqual(createWorkspace(getStep("1")));
});

test("the code that passed can be restored after typing over it, and after our solution passed", async () => {
  const saved = new FakeStorage().openTab();
  const session = await open(saved);
  session.editCode("// passes");
  saved.savePassedCode(step, "// passes");
  session.editCode("// typed over");
  expect(listCode(saved)).toEqual(["// typed over", "// passes"]);
  saved.savePassedCode(step, getSolution(step));
  expect(listCode(saved)).toEqual(["// typed over", "// passes"]);
});

test.each(["a link", "our solution"])("the user's solution survives a passing edit of %s", async (source) => {
  const saved = new FakeStorage().openTab();
  const session = await open(saved);
  session.editCode("// passes");
  saved.savePassedCode(step, "// passes");
  session.editCode("// typed over");
  const link = await loadWorkspace(await encodeLink({ ...defaults, code: "// theirs" }), saved);
  if (source === "a link") session.open(link);
  else session.replaceCode(getSolution(step));
  const edited = `${session.workspace.code}\n`;
  session.editCode(edited);
  saved.savePassedCode(step, edited);
  expect(listCode(saved).toSorted()).toEqual(["// passes", "// typed over", edited].toSorted());
  expect(saved.listPassedCode(step)).toEqual(["// passes", edited]);
});

test("consecutive edits make one version, and our own code makes none", async () => {
  const saved = new FakeStorage().openTab();
  const session = await open(saved);
  for (const code of ["/", "//", "// mine"]) session.editCode(code);
  for (const code of [getSolution(step), getStarterCode(step), "// mine"]) session.replaceCode(code);
  expect(listCode(saved)).toEqual(["// mine"]);
});

test("a version records what it started from, also after a reload or an undo", async () => {
  const saved = new FakeStorage().openTab();
  const session = await open(saved);
  session.editCode("// mine");
  session.replaceCode(getSolution(step));
  session.editCode("// mine");
  session.editCode("// mine, after an undo");
  session.replaceCode(getSolution(step));
  session.editCode("// solution");
  const link = await encodeLink({ ...defaults, code: "// theirs" });
  const tabStorage = createTabStorage();
  (await open(saved, link, tabStorage)).editCode("// link");
  (await open(saved, link, tabStorage)).editCode("// link, after a reload");
  expect(Object.fromEntries(saved.listVersions(step).map(({ code, origin }) => [code, origin]))).toEqual({
    "// mine": "own",
    "// mine, after an undo": "own",
    "// solution": "solution",
    "// link": "link",
    "// link, after a reload": "link",
  });
});

test("if the browser denies storage, the work stays in memory", async () => {
  const saved = new SavedWork(
    new BufferedStorage(() => {
      throw new DOMException("Access is denied", "SecurityError");
    }),
  );
  const session = await open(saved);
  expect([saved.hasUnsavedChanges, saved.hasUnsavedCode]).toEqual([true, false]);
  session.editCode("// mine");
  session.openStep(getStep("1"));
  session.openStep(step);
  expect(session.workspace.code).toBe("// mine");
  session.replaceCode(getSolution(step));
  expect(listCode(saved)).toEqual(["// mine"]);
  expect(saved.hasUnsavedCode).toBe(true);
});

test("code that did not fit is saved once the storage has room", async () => {
  const storage = new FakeStorage();
  const saved = storage.openTab();
  const session = await open(saved);
  storage.isFull = true;
  session.editCode("// mine");
  storage.isFull = false;
  session.replaceCode(getSolution(step));
  expect(saved.hasUnsavedChanges).toBe(false);
  expect(listCode(storage.openTab())).toEqual(["// mine"]);
});

test("a link's code is someone else's until it is edited, unless the user wrote it", async () => {
  const saved = new FakeStorage().openTab();
  const session = await open(saved, await encodeLink({ ...defaults, code: getSolution(step) }));
  expect([session.link, session.isLinkCode]).toEqual(["opened", true]);
  session.editCode("// mine");
  expect([session.link, session.isLinkCode]).toEqual(["opened", false]);
  const reopened = await open(saved, await encodeLink(session.workspace));
  expect(reopened.isLinkCode).toBe(false);
  session.editCode(getSolution(step));
  expect(session.isLinkCode).toBe(true);
});

test("a tab that shows the starter code keeps its own settings when it reloads", async () => {
  const saved = new FakeStorage().openTab();
  const tabStorage = createTabStorage();
  (await open(saved, "#3c", tabStorage)).changeSettings({ seed: 5 });
  (await open(saved)).changeSettings({ seed: 6 });
  expect((await open(saved, "#3c", tabStorage)).workspace.seed).toBe(5);
});

test("after Share and any number of reloads, the code is still the user's own", async () => {
  const saved = new FakeStorage().openTab();
  const tabStorage = createTabStorage();
  const session = await open(saved, "#3c", tabStorage);
  session.editCode("// mine");
  (await open(saved)).editCode("// another tab");
  const link = await encodeLink(session.workspace);
  session.recordSharedLink(link);
  await open(saved, link, tabStorage);
  const reloaded = await open(saved, link, tabStorage);
  expect([reloaded.link, reloaded.workspace.code]).toEqual([null, "// mine"]);

  reloaded.editCode("// mine, edited");
  const reopened = await open(saved, link, tabStorage);
  expect([reopened.link, reopened.workspace.code]).toEqual(["opened", "// mine"]);
});

test("5c is compared with the first solution of 5b that has other code", async () => {
  const saved = new FakeStorage().openTab();
  const session = await open(saved, "#5c");
  session.editCode("// leader");
  saved.savePassedCode(getStep("5b"), "// leader");
  expect(session.submission.baseline).toBe("// leader");
  saved.savePassedCode(getStep("5b"), "// store");
  saved.savePassedCode(getStep("5b"), "// leader");
  expect(session.submission.baseline).toBe("// store");
});

test("settings survive a reload, and neither a preview nor a link changes them", async () => {
  const saved = new FakeStorage().openTab();
  const mine = { options: "-w broadcast --latency 77", seed: 4 };
  const other = { options: "-w broadcast", seed: 1 };
  const session = await open(saved);
  session.changeSettings(mine);
  session.startPreview(other, false);
  session.changeSettings({ seed: 2 });
  session.editCode("// mine");
  expect(session.workspace).toMatchObject({ ...other, seed: 2 });
  session.startPreview(other, true);
  session.editCode("// mine again");
  expect(session.workspace).toMatchObject(mine);

  const shared = await open(saved, await encodeLink({ ...defaults, ...other, code: "// theirs" }));
  expect(shared.workspace).toMatchObject(other);
  shared.changeSettings({ seed: 2 });
  shared.editCode("// theirs, edited");
  expect((await open(saved)).workspace).toMatchObject(mine);
});
