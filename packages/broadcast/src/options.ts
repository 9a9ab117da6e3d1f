/** The final solution's options, declared once for the command line, `--help` and `createServer`. */
export const serverOptions = {
  profile: {
    type: "choice",
    choices: ["quick", "frugal"],
    default: "quick",
    description:
      "quick meets the limits of 3d and 3e; frugal only those of 3e, with a quarter of the messages.",
  },
} as const;

export type Profile = (typeof serverOptions.profile.choices)[number];
