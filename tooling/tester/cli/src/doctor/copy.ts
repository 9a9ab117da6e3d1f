/**
 * Nodes run in a copy of the user's folder, and that copy may omit files. This check warns about such
 * omissions, as the commands that run a program do.
 */
import { OptionError, type Subject } from "@gossip-glomers/engine";
import type { CopyPlan } from "@gossip-glomers/host/build/executable";
import { type DoctorResult, warning } from "@gossip-glomers/maelstrom";
import { confineScript } from "@gossip-glomers/programs/copy/choose-copy";
import { describeOmissions } from "@gossip-glomers/programs/copy/omissions";
import { planModuleCopy } from "@gossip-glomers/programs/copy/plan-copy";
import { detectLanguage } from "@gossip-glomers/programs/detect-language";
import { resolveExecutable } from "@gossip-glomers/programs/resolve-executable";
import { resolveSubjectPath } from "@gossip-glomers/programs/resolve-subject";

export async function examineCopy(
  subjects: readonly Subject[],
  directory: string,
): Promise<readonly DoctorResult[]> {
  const texts = new Set<string>();
  for (const subject of subjects) {
    const text = describeOmissions(await findPlan(subject, directory).catch(ignoreInvalidProgram));
    if (text !== null) texts.add(text);
  }
  const consequence = "if a node crashes there, the run has no verdict";
  return [...texts].map((what) => warning("folder", { what, consequence }));
}

async function findPlan(subject: Subject, directory: string): Promise<CopyPlan | undefined> {
  if (subject.kind === "bin") {
    const { copy } = await confineScript(await resolveExecutable(subject, directory), directory);
    return copy;
  }
  const path = await resolveSubjectPath(subject, directory);
  const isScript = detectLanguage(path).compilation === "quick";
  return isScript ? planModuleCopy(directory, path) : undefined;
}

/** Ignores a program that cannot start, because another check reports it. */
function ignoreInvalidProgram(error: unknown): undefined {
  if (!(error instanceof OptionError)) throw error;
}
