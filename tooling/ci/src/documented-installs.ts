/**
 * Extracts the install commands from the docs, so that the checks can run them without adding any options.
 */

/**
 * Returns the command that installs from git. Replaces the documented URL with `"$GIT_URL"`, because tests
 * must not fetch the real URL.
 */
export function findGitInstall(page: string): string {
  const command = findCommand(page, /`(npm install [^`]*git\+[^`\s]+)`/, "npm install … git+URL");
  return command.replace(/git\+\S+/, '"$GIT_URL"');
}

/** Returns the commands that pack the clone in `$GLOMERS`, and install the tarballs. */
export function findTarballInstall(page: string): string {
  return findCommand(page, /^```bash\n([^`]*^npm pack "\$GLOMERS"[^`]*)^```/m, 'npm pack "$GLOMERS"');
}

/** Returns the line that installs a package from the registry. */
export function findRegistryInstall(page: string, name: string): string {
  return findCommand(
    page,
    new RegExp(`^(npm install (--[\\w-]+ )*${name}( .*)?)$`, "m"),
    `npm install ${name}`,
  );
}

function findCommand(page: string, pattern: RegExp, description: string): string {
  const command = pattern.exec(page)?.[1];
  if (command === undefined) throw new Error(`The page does not say \`${description}\`.`);
  return command;
}
