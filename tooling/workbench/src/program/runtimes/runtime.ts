/**
 * Everything in which the kinds of guest differ. Each kind has one record in this folder, and `detect.ts` picks it.
 * All paths are absolute, and `directory` is the working directory.
 */
import type {
  CreateEnvironment,
  ProcessRunNeed,
  RealTimeNeed,
  SimulationBudget,
  Subject,
} from "@gossip-glomers/engine";
import type {
  GuestBuildOptions,
  GuestPool,
  GuestProgram,
  GuestWorker,
  RunSelfTest,
  WorkerOptions,
} from "@gossip-glomers/guests/node";
import type { Executable, FileCopy } from "../executable.ts";
import type { ProgramOptions } from "../find/discovery/candidate.ts";
import type { BuildControls } from "../run-build.ts";

/** The part of a runtime that follows from a program's path. JavaScript's two runtimes share it. */
export interface Language {
  /**
   * Where the build of a guest takes place. A `quick` one needs no notice, and a `slow` one gets one. One in the
   * `project` may also write inputs, such as a lockfile, and so counts as the program's build command.
   */
  readonly compilation: "quick" | "slow" | "project";
  /** Whether a watch can keep its process and its worker. It cannot once the user's modules are loaded into them. */
  readonly keepsWorker: boolean;
  /** Whether a program is a package within a module, which a folder can name, and not an entry file. */
  readonly isPackage: boolean;
  /** Whether a node from `glomers new` that does not load fails its parts (exit code 1), and is no bad argument. */
  readonly failsPartsOfBrokenTemplate: boolean;
  /** Whether a pass is followed by the offer of a sweep, which looks for races and deadlocks. */
  readonly offersSweep: boolean;
  /** Whether nodes print to a console, whose text their author expects in the terminal. Reports then say where it is. */
  readonly hasConsole?: true;

  /**
   * Returns the file or package that a path stands for. Without this method, that is the path itself.
   *
   * @throws {InvalidValue} unless it stands for exactly one program
   */
  findEntry?(path: string, directory: string): Promise<string>;
  /** Returns the folder of the package that a path builds, or null if it builds only some of its files. */
  findPackage?(path: string): string | null;
  /** Returns the source of the program that a value of `--bin` starts, if virtual time can run it in this language. */
  findSource(bin: Subject, directory: string): Promise<string | null>;
  /** Returns the options with which the user can test a guest in real time. Null if it is unclear how to build it. */
  suggestProcess(guest: LocatedGuest, directory: string): Omit<ProgramOptions, "kind"> | null;
  /** Whether it is known before a build that this machine cannot run the guest in virtual time. */
  isUnsupported?(path: string, directory: string): Promise<boolean>;
  /** Present if a guest is a real process, which reads the real disk. */
  readonly process?: GuestProcess;
}

/** A guest that is a real process has the inputs and the stored passes of the same program under `--bin`. */
export interface GuestProcess {
  /** Returns the guest as `--bin` names it, or null if it is no single program. It builds nothing. */
  plan(subject: Subject, directory: string): Subject | null;
  /** Returns the folder in which the planned build may read any file, if that is not just the working directory. */
  findWorkspace?(path: string, directory: string): string | null;
  /**
   * Returns the value of `--bin` with which `debug` replays a node of a stored run.
   *
   * @throws {OptionError} if the executable is gone
   */
  findReplayed(file: string, directory: string): string;
}

export interface Runtime<Built extends GuestProgram = GuestProgram> extends Language {
  /** The traffic above which a run is faster in real time. */
  readonly budget: SimulationBudget;
  /** Whether it has goroutines or threads, to which `--preempt` applies. */
  readonly isPreemptible: boolean;
  /** Whether a run reports data races. */
  readonly detectsRaces: boolean;
  /** Whether a listing notes a missing or late reply also for a handler that has not ended. */
  readonly notesUnfinishedHandlers: boolean;
  /** Whether a node can begin real I/O unnoticed, so that only a repeat with `stopsAtRealIo` finds it. */
  readonly mayHideRealIo: boolean;
  /** When a process must confirm a pass. Absent if virtual time has no stand-ins for the nodes' runtime. */
  readonly processRun?: ProcessRunNeed | undefined;
  /** Whether the nodes can reach each other's memory. */
  readonly mayShareState: boolean;

  /**
   * Builds the program for virtual time.
   *
   * @throws {InvalidValue} with the reason and a remedy
   */
  build(guest: LocatedGuest, options: BuildOptions): Promise<Built>;
  /**
   * Builds the same program for real time. The result's `build` only serves the command that repeats a run.
   *
   * @throws {OptionError} if it does not compile for this machine
   */
  buildProcess(guest: LocatedGuest, directory: string): Promise<Subject>;
  /**
   * Present with `processRun`. Returns the process for that run, or null if
   * this program needs a tool that we cannot vouch for.
   *
   * @throws {OptionError} if the process cannot be started
   */
  planConfirmation?(guest: LocatedGuest, program: Built, directory: string): Promise<Confirmation | null>;
  /** Present if we may start a program that its author's own tools would not. */
  findStartProblem?(
    guest: LocatedGuest,
    program: Built,
    directory: string,
    tryStart: TryStart,
  ): Promise<StartProblem | null>;
  /** Returns the folder from which the guest is built. Without this method, that is the folder of its npm package. */
  findCodeRoot?(path: string): string;
  /** Whether the program is for another runtime than the one on which virtual time runs it. By default it is not. */
  isForeign?(program: Built): boolean;
  chooseSourceLines(program: Built): SourceLines;
  /** Says what virtual time cannot test in this build, though it usually can. It continues `not tested:`. */
  describeUntested?(program: Built): string | null;
  /** Returns an idle worker of another program that can run this one too. */
  takeIdleWorker?(options: WorkerOptions, env: Readonly<Record<string, string>>): GuestWorker | null;
  /** Present if a program may have to run in another form than the one that was built. */
  load?(program: Built, loader: Loader): Promise<ResolvedGuest>;
  /** Present if the guest can also run in this thread. Some debuggers stop at no breakpoint in a worker. */
  loadInThisThread?(program: Built, omitsSourceLines: boolean): Promise<CreateEnvironment>;
}

/**
 * Which runs record the line that sent each message.
 *
 * - `always`: that costs far less than a repeat would.
 * - `in single runs`: a run among many goes without. A single one has them from the start, so that they are on the
 *   page of a pass, and in the trace of a run that an interruption or a limit has ended.
 * - `on repeat`: every run begins without, and is repeated if its report can cite them.
 */
export type SourceLines = "always" | "in single runs" | "on repeat";

/** A value of `--module`, with the entry that it stands for. */
export interface LocatedGuest {
  readonly subject: Subject;
  readonly path: string;
}

/** The process that confirms a pass. Preparing it leaves no file in the owner's folder. */
export interface Confirmation {
  /** The program as `--bin` names it, for the command that repeats the run. */
  readonly subject: Subject;
  readonly executable: Omit<Executable, "scratch">;
  /** Set if the process gets a copy of the user's files. Otherwise its folders are empty. */
  readonly copy?: {
    /** The code that it loads from that copy. */
    readonly sources?: readonly string[];
    readonly script?: FileCopy["script"];
  };
  /** Whether a failure of the process may be due to the way we start it, or to this machine's Node. */
  mayBeOurFault?(failure: ProcessFailure): boolean;
}

export interface ProcessFailure {
  readonly hasStarted: boolean;
  /** Whether no delay can have caused it, as with an exit. */
  readonly isProven: boolean;
  /** The nodes' logs, and the texts of their error replies. */
  readonly errors: string;
}

/** Starts one node, and returns its log if it exits with an error. Null if it starts, or must not be tried. */
export type TryStart = (executable: Executable) => Promise<readonly string[] | null>;

/** Why a program would not start as its author seems to start it. Each `file` is as reports show it. */
export type StartProblem =
  | { readonly kind: "refusal"; readonly file: string; readonly error: string }
  | { readonly kind: "alias"; readonly file: string; readonly specifier: string };

export interface BuildOptions extends GuestBuildOptions {
  readonly controls: BuildControls;
  readonly runSelfTest: RunSelfTest<GuestProgram>;
}

/** The ways to load a guest that has been built. */
export interface Loader {
  readonly guest: LocatedGuest;
  readonly options: BuildOptions;
  readonly workerOptions: WorkerOptions;
  /** Loads the program as it was built. Call it at most once. */
  loadBuilt(): Promise<ResolvedGuest>;
  /** Builds the same guest for another runtime, and loads that. */
  loadAs(runtime: Runtime): Promise<ResolvedGuest>;
  warn(text: string): void;
}

/** A guest that is ready to run, with its workers and its record. */
export interface ResolvedGuest {
  readonly kind: "guest";
  readonly pool: GuestPool;
  readonly runtime: Runtime;
  /** Present if virtual time only approximates the program. A command that can move to real time then does. */
  readonly realTimeNeed?: RealTimeNeed;
  /** Loads such an approximation, for a run that has met a lack and cannot move. It returns null if there is none. */
  readonly loadFallback?: ((lack: RealTimeNeed) => Promise<ResolvedGuest | null>) | undefined;
}
