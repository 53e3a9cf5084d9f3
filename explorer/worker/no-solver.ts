const COMMAND = "run `everystep prove` in a terminal";

const REASONS = {
  missing: [
    "Proofs need the solver Z3, which this site does not have.",
    "Run `npm install --include=optional --save-dev z3-solver@5.5.0` beside Everystep, " +
      "then `everystep explore` or `npm run site`.",
  ],
  "one file": [
    "Proofs need the solver Z3, which is not part of this page.",
    `Open the spec with \`everystep explore\`, or ${COMMAND}.`,
  ],
  download: ["The solver Z3 could not be downloaded.", "Check the connection, and try again."],
  memory: ["The solver Z3 reserves 2 GiB of memory, which this browser refused.", `Close other tabs, or ${COMMAND}.`],
  browser: ["This browser could not start the solver Z3.", `Try a recent Chrome or Firefox, or ${COMMAND}.`],
} as const;

export interface NoSolver {
  readonly kind: "no solver";
  readonly cause: keyof typeof REASONS;
  /** What is missing, as a sentence. */
  readonly message: string;
  /** How to get it, as a sentence with code in backticks. */
  readonly hint: string;
}

export function noSolver(cause: NoSolver["cause"]): NoSolver {
  const [message, hint] = REASONS[cause];
  return { kind: "no solver", cause, message, hint };
}
