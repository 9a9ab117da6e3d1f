/** The names of the templates that `glomers new` offers. */

export const languageNames = ["js", "ts", "python", "go", "ruby", "rust"] as const;

export type LanguageName = (typeof languageNames)[number];

/** A folder of `templates/`. `library` is TypeScript on our own packages. */
export type TemplateName = LanguageName | "library";
