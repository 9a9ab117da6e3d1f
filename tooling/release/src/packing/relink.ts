/** Rewrites a page's links for a partial copy of the repository, such as a packed package. */
import { posix } from "node:path";

/** Code comes first, so that `handlers[type](body)` is not taken for a link. */
const CODE_OR_RELATIVE_LINK = /```.*?```|`[^`\n]*`|\[([^\]]+)\]\((?!\w+:|#)([^)#\s]+)([^)\s]*)\)/gs;

/** Paths are relative to the repository's root. */
interface Copy {
  readonly page: string;
  readonly hasFile: (path: string) => boolean;
  /** The web address of the repository's root, if it has one. */
  readonly baseUrl?: string | undefined;
}

/**
 * Points links to missing files at `baseUrl`. Without a `baseUrl`, replaces each such link with the file's
 * repository path.
 */
export function relink(markdown: string, { page, hasFile, baseUrl }: Copy): string {
  return markdown.replace(CODE_OR_RELATIVE_LINK, (match, text?: string, target?: string, anchor?: string) => {
    if (target === undefined) return match;
    const path = posix.join(posix.dirname(page), target);
    if (hasFile(path)) return match;
    if (baseUrl !== undefined) return `[${text}](${baseUrl}/${path}${anchor})`;
    return `${text} (\`${path}\` in the repository)`;
  });
}
