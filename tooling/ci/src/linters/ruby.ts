import { type LintSession, TEMPLATES, writeEmptyNodes } from "./session.ts";

/** Checks the Ruby templates with RuboCop's defaults, as in a learner's folder. */
export function lintRuby(session: LintSession): void {
  if (!session.hasTool("rubocop", "apt-get install rubocop")) return;

  writeEmptyNodes("ruby", `${session.scratch}/%.rb`);
  const flags = ["--force-default-config", "--cache", "false", "--format", "quiet"];
  // The library gives a node its id and its peers as $id and $peers.
  flags.push("--except", "Style/GlobalVars");
  if (session.options.fixes) flags.push("--autocorrect");
  session.run("rubocop", [...flags, `${TEMPLATES}/ruby`, session.scratch]);
}
