/** The list of commands, in the order of the help. All except `check` are loaded on demand. */
import type { Command } from "../terminal/command.ts";
import { check } from "./check.ts";

export type CommandEntry = SingleCommand | CommandGroup;

interface NamedEntry {
  readonly name: string;
  /** The line in the list of commands. An empty summary hides the command. */
  readonly summary: string;
  /** The heading under which the help lists this command. */
  readonly heading?: string;
}

interface SingleCommand extends NamedEntry {
  readonly load: () => Command | Promise<Command>;
}

/** A command that only has subcommands, such as `maelstrom`. */
interface CommandGroup extends NamedEntry {
  readonly description: string;
  readonly help: string;
  readonly commands: readonly CommandEntry[];
}

type LazyCommandName = Exclude<keyof typeof import("./lazy-bundle.ts"), "writePage" | "serveWatchRounds">;

function entry(name: string, summary: string, exportName: LazyCommandName): SingleCommand {
  return { name, summary, load: async () => (await import("./lazy-bundle.ts"))[exportName] };
}

function underHeading(heading: string, entries: readonly CommandEntry[]): readonly CommandEntry[] {
  return entries.map((command) => ({ ...command, heading }));
}

export const LAST_HEADING = "More:";

export const commands: readonly CommandEntry[] = [
  ...underHeading("Solve the challenges:", [
    entry("new", "create a node in the language of your choice", "create"),
    entry("challenges", "test your node against a challenge", "challenges"),
    entry("part", "", "part"),
    entry("open", "open a run's HTML report in a browser", "open"),
    entry("play", "open the browser playground, or watch your own program in it", "play"),
  ]),
  ...underHeading("Search for bugs:", [
    entry("test", "test your nodes with one workload", "test"),
    entry("sweep", "search for bugs in many runs with random faults", "sweep"),
    entry("explore", "try every order of messages, losses and timers in a small run", "explore"),
    entry("shrink", "find a smaller run that fails in the same way", "shrink"),
    entry("failures", "list sweep failures, grouped by cause", "failures"),
    entry("debug", "run one node of a stored run under a debugger", "debug"),
  ]),
  ...underHeading("Work with stored runs:", [
    {
      name: "check",
      summary: "check stored runs, or histories from the Jepsen test framework",
      load: () => check,
    },
    { name: "check-large", summary: "", load: async () => (await import("./check-large.ts")).checkLarge },
    entry("serve", "list stored runs in a browser", "serve"),
    entry("clean", "show the size of old runs, and delete them", "clean"),
  ]),
  ...underHeading(LAST_HEADING, [
    entry("workloads", "list workloads and services, or show their JSON messages", "workloads"),
    entry("demo", "run three short examples and open their reports", "demo"),
    entry("doctor", "find missing dependencies", "doctor"),
    {
      name: "maelstrom",
      summary: "install and run Maelstrom, the official tester",
      description: "Installs the real Maelstrom, checks its dependencies, and runs it.",
      help: `
Examples:
  glomers maelstrom install                get the real Maelstrom
  glomers maelstrom doctor                 find missing dependencies
  glomers maelstrom test -w echo --bin ./echo.py --node-count 1 --time-limit 10
  glomers maelstrom challenges             run the official challenges

To use a Maelstrom that you already have, set GLOMERS_MAELSTROM to its folder.
Run glomers maelstrom COMMAND --help for details.`,
      commands: [
        {
          name: "install",
          summary: "install a release of Maelstrom",
          load: async () => (await import("./maelstrom/install.ts")).install,
        },
        entry("doctor", "find missing dependencies", "maelstromDoctor"),
        entry("test", "run one workload on the real Maelstrom", "maelstromTest"),
        entry("challenges", "run the official challenges on the real Maelstrom", "maelstromChallenges"),
      ],
    },
  ]),
];

/**
 * Matches the opening of the README. Keep lines within 80 columns, because Commander does not wrap text with
 * indented lines.
 */
export const programDescription = `Learn distributed systems by solving the Gossip Glomers, six challenges by
Fly.io, in any language. You write a node, a program that exchanges JSON
messages. glomers runs a cluster of your nodes, injects faults, and shows
the messages that led to a failure. For JavaScript, TypeScript, Python, Go
and Rust, it can also list the code that handled them.

Start here. When you pass a challenge, glomers tells you what to do next.
  glomers new echo --library --empty
  cd echo
  glomers challenges 1 --watch`;

export const programHelp = `
Examples:
  glomers new echo --lang go --empty                      start in Go instead of TypeScript
  glomers test -w echo --bin ./echo.py --time-limit 5     test a program in any language
  glomers challenges 3d --bin ./my-node                   run an official challenge on it
  glomers play --bin ./my-node                            watch it in a browser, and partition its network
  glomers check store/latest                              check a stored run again
  glomers sweep -w echo --module ./server.js --seeds 500  500 runs in virtual time, with random faults
  glomers explore -w broadcast --module ./server.js       try every message order of a small run
  glomers shrink store/latest                             find a smaller run that fails too
  glomers debug store/latest                              debug the node that caused a failure
  glomers doctor                                          find missing dependencies
  glomers maelstrom install                               get the real Maelstrom

Terms:
  part           a challenge, or one step of it; for example 1 or 3c
  workload       what clients request, and the rules for the replies; for example echo or broadcast
  run            one test of your nodes; it is valid if they followed the workload's rules
  seed           the number that determines a run's random choices
  real time      the nodes are ordinary processes (--bin)
  virtual time   a simulated clock makes tests fast and reproducible (--module)

Exit codes:
  0 valid   1 invalid   2 unknown   254 bad arguments   255 the test crashed, or a node exited`;
