/**
 * The user's work in `localStorage`. Never rename a key, or users will lose their saved work.
 *
 *     glomers step                  the step that was open last
 *     glomers editor STEP           the code with which the step opens, which may be our solution
 *     glomers settings STEP         the user's options and seed, or `null` for the step's defaults
 *     glomers hints STEP            the number of revealed hints
 *     glomers passed STEP           the last code that passed grading
 *     glomers version STEP ID       one version of the user's code, or code that passed if ID starts with `passed-`
 *
 * Only the tab that created a version changes its code, and nothing deletes it. So tabs need no locks, and
 * the other keys can be overwritten without losing code.
 *
 * Releases up to 0.5.0 wrote `glomers code STEP`, `glomers earlier STEP` and `glomers solved STEP`. We read
 * these as versions and never write them. Copying them to new keys could fail halfway if the storage is full.
 */
import { hashText } from "../lessons/released-code.ts";
import { isSolution, isStarterCode } from "../lessons/sources.ts";
import type { Step } from "../lessons/steps.ts";
import { BufferedStorage } from "./storage.ts";
import {
  createWorkspace,
  isSameSettings,
  parseSettings,
  type RunSettings,
  type Workspace,
} from "./workspace.ts";

const ORIGINS = ["own", "solution", "link"] as const;

/** The code that the user started from. `own` includes the starter code. */
export type Origin = (typeof ORIGINS)[number];

/** Code that the user typed. */
export interface Version {
  readonly code: string;
  readonly origin: Origin;
  /** The time of the last edit, in milliseconds since 1970. Null if it is unknown. */
  readonly editedAt: number | null;
}

const LAST_STEP_KEY = "glomers step";
const VERSION_PREFIX = "glomers version ";
const PASSED_ID_PREFIX = "passed-";
/**
 * The keys in which earlier releases saved code. That code may not exist as a version, so we list it as one.
 */
const CODE_SLOTS = ["passed", "code", "earlier", "solved"] as const;

export class SavedWork {
  readonly #storage: BufferedStorage;

  constructor(storage: BufferedStorage) {
    this.#storage = storage;
  }

  /** Whether the browser has refused a write, which is then kept only in memory. */
  get hasUnsavedChanges(): boolean {
    return this.#storage.listUnsavedKeys().length > 0;
  }

  /** Whether closing the tab would lose code that the user typed. */
  get hasUnsavedCode(): boolean {
    return this.#storage.listUnsavedKeys().some((key) => key.startsWith(VERSION_PREFIX));
  }

  /** Returns the id of the step that was open last, or null on the first visit. */
  loadLastStep(): string | null {
    return this.#storage.get(LAST_STEP_KEY);
  }

  saveLastStep(step: Step): void {
    this.#storage.set(LAST_STEP_KEY, step.id);
  }

  /** Returns the step as the user left it. */
  loadWorkspace(step: Step): Workspace {
    const defaults = createWorkspace(step);
    const code = this.#get("editor", step) ?? this.#get("code", step) ?? defaults.code;
    return { ...defaults, ...parseSettings(this.#get("settings", step)), code };
  }

  saveEditorCode(step: Step, code: string): void {
    this.#storage.set(`glomers editor ${step.id}`, code);
  }

  saveSettings(step: Step, { options, seed }: RunSettings): void {
    // Do not store the defaults, because a later release may change them.
    const settings = isSameSettings({ options, seed }, createWorkspace(step)) ? null : { options, seed };
    this.#storage.set(`glomers settings ${step.id}`, JSON.stringify(settings));
  }

  loadHintCount(step: Step): number {
    const count = Number(this.#get("hints", step));
    return Number.isInteger(count) && count > 0 ? count : 0;
  }

  saveHintCount(step: Step, count: number): void {
    this.#storage.set(`glomers hints ${step.id}`, String(count));
  }

  /** Returns null if the step is not solved. */
  loadSolvedCode(step: Step): string | null {
    return this.#get("passed", step) ?? this.#get("solved", step);
  }

  /** Ignores the passes of releases up to 0.5.0, whose tests were less strict. */
  hasPassed(step: Step, code: string): boolean {
    return this.#get("passed", step) === code;
  }

  /** Marks the step as solved, and saves the code as a version that no later edit or pass changes. */
  savePassedCode(step: Step, code: string): void {
    // Releases up to 0.8.0 saved a pass only under the key that is about to be overwritten.
    const previous = this.#get("passed", step);
    if (previous !== null) this.#keepPass(step, previous, null);
    this.#keepPass(step, code, Date.now());
    this.#storage.set(`glomers passed ${step.id}`, code);
  }

  /** Lists all code that has solved the step, oldest first. The list may include our solution. */
  listPassedCode(step: Step): readonly string[] {
    const passes = this.#readVersions(step, PASSED_ID_PREFIX);
    passes.sort((a, b) => (a.editedAt ?? 0) - (b.editedAt ?? 0));
    const passedCode = new Set(passes.map(({ code }) => code));
    const latest = this.loadSolvedCode(step);
    if (latest !== null) passedCode.add(latest);
    return [...passedCode];
  }

  /** @param id from `getCopyId`, or from `createVersionId` in this tab */
  saveVersion(step: Step, id: string, version: Version): void {
    this.#storage.set(`${VERSION_PREFIX}${step.id} ${id}`, JSON.stringify(version));
  }

  /**
   * Lists the distinct versions, newest first. Omits the starter code and the solution, which have their own
   * buttons.
   */
  listVersions(step: Step): readonly Version[] {
    const versions = this.#readVersions(step);
    for (const slot of CODE_SLOTS) {
      const code = this.#get(slot, step);
      if (code !== null) versions.push({ code, origin: "own", editedAt: null });
    }
    versions.sort((a, b) => (b.editedAt ?? 0) - (a.editedAt ?? 0));

    const versionsByCode = new Map<string, Version>();
    for (const version of versions) {
      if (versionsByCode.has(version.code) || isOurCode(step, version.code)) continue;
      versionsByCode.set(version.code, version);
    }
    return [...versionsByCode.values()];
  }

  findVersion(step: Step, code: string): Version | null {
    return this.listVersions(step).find((version) => version.code === code) ?? null;
  }

  /** @param editedAt the time to record if the code is not one of the user's versions */
  #keepPass(step: Step, code: string, editedAt: number | null): void {
    if (this.#readVersions(step, PASSED_ID_PREFIX).some((pass) => pass.code === code)) return;
    const version = this.findVersion(step, code) ?? { code, origin: "own", editedAt };
    this.saveVersion(step, `${PASSED_ID_PREFIX}${createVersionId()}`, version);
  }

  #readVersions(step: Step, idPrefix = ""): Version[] {
    const versions: Version[] = [];
    for (const key of this.#storage.listKeys()) {
      if (!key.startsWith(`${VERSION_PREFIX}${step.id} ${idPrefix}`)) continue;
      const version = parseVersion(this.#storage.get(key));
      if (version !== null) versions.push(version);
    }
    return versions;
  }

  #get(slot: string, step: Step): string | null {
    return this.#storage.get(`glomers ${slot} ${step.id}`);
  }
}

/** The work in this browser. */
export const savedWork: SavedWork = new SavedWork(new BufferedStorage(() => localStorage));

/** Avoids `crypto.randomUUID`, which a page served over plain HTTP lacks. */
export function createVersionId(): string {
  return crypto.getRandomValues(new Uint32Array(2)).join("-");
}

/** Derives an id from the content, so that all copies of a version share one key. */
export function getCopyId({ code, editedAt }: Version): string {
  return `copy-${editedAt ?? 0}-${hashText(code)}`;
}

export function isOurCode(step: Step, code: string): boolean {
  return isStarterCode(step, code) || isSolution(step, code);
}

function parseVersion(json: string | null): Version | null {
  try {
    const { code, origin, editedAt }: Record<string, unknown> = JSON.parse(json ?? "{}");
    if (typeof code !== "string") return null;
    return {
      code,
      origin: ORIGINS.find((known) => known === origin) ?? "own",
      editedAt: typeof editedAt === "number" ? editedAt : null,
    };
  } catch {
    return null;
  }
}
