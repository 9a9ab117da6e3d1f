/** The options, declared once for the command line, `--help` and `createServer`. */
export const options = {
  part: {
    type: "choice",
    choices: ["final", "2"],
    default: "final",
    description: "The solution to run.",
  },
} as const;
