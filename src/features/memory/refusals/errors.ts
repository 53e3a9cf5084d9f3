import { type Diagnostic, error } from "../../../core/base/diagnostic.js";
import type { Span } from "../../../core/base/source.js";

/* What a model with `memory` refuses. A `step` is named as after `atomic`: `P.wait`. A `level` is `tso` or `safe`. */

function ifAtomic(step: string): string {
  return `if the real system takes the step atomically, add \`atomic ${step}\` to the model`;
}

export function nothingToSplit(span: Span, hasProcesses: boolean): Diagnostic {
  if (!hasProcesses)
    return error("E0530", span, "`memory` splits the steps of processes, and this spec has none", {
      hint: "an action is always one step: write the code as a `process`, or remove `memory`",
    });
  return error("E0530", span, "`memory` needs a shared variable, and this model has none", {
    hint: "a global variable is shared if a step assigns it and `except` does not list it. Otherwise remove `memory`",
  });
}

/** A statement that a wait must not take back. */
export interface Commitment {
  /** "assigns `x`" */
  readonly deed: string;
  readonly isRead: boolean;
  readonly span: Span;
}

export function waitWithinStep(span: Span, step: string, label: string, earlier: Commitment): Diagnostic {
  const retry = earlier.isRead ? `; to read again, write \`if not (…) { goto ${label} }\` in its place` : "";
  return error("E0531", span, `under \`memory\`, ${step} cannot wait after it ${earlier.deed}`, {
    notes: [{ message: `the step ${earlier.deed} here`, span: earlier.span }],
    hint: `to wait here, put a label before this \`when\`${retry}; ${ifAtomic(step)}`,
  });
}

/** `keyword`: that of the statement that can wait. */
export function waitAfterChoice(span: Span, keyword: string, decision: Span, step: string): Diagnostic {
  const message = `under \`memory\`, ${step} cannot wait after it makes a choice and then tests a shared variable`;
  return error("E0531", span, message, {
    notes: [{ message: "the test is here", span: decision }],
    hint: `to wait here, put a label before this \`${keyword}\`; ${ifAtomic(step)}`,
  });
}

/** `part`: "the label" or "the local `x`". */
export function foreignState(span: Span, step: string, part: string): Diagnostic {
  return error("E0532", span, `under \`memory\`, ${step} cannot read ${part} of another process`, {
    hint: "let that process write a global variable, and read that here. Claims and `assert` can read everything",
  });
}

/** `step` is undefined in `on crash`. */
export function recursiveRead(span: Span, definition: string, step: string | undefined): Diagnostic {
  const message = `\`memory\` cannot follow the reads of shared variables in the recursive \`${definition}\``;
  const rewrite = "write a loop with a label, or pass the shared values as arguments";
  return error("E0533", span, message, { hint: step === undefined ? rewrite : `${rewrite}; ${ifAtomic(step)}` });
}

export function ghostAssignedTwice(span: Span, first: Span, ghost: string, step: string): Diagnostic {
  const isRepeated = first.start === span.start;
  return error(
    "E0534",
    span,
    `${step} can assign the ghost \`${ghost}\` twice, and no state need show the first value`,
    {
      notes: isRepeated ? [] : [{ message: "the first assignment is here", span: first }],
      hint: `put a label before this assignment, or remove \`${ghost}\` from \`except\``,
    },
  );
}

export function localAroundAccess(span: Span, first: Span, local: string, step: string): Diagnostic {
  const message = `${step} assigns \`${local}\` twice around one read or write, so no claim sees the first value`;
  return error("E0534", span, message, {
    notes: [{ message: "the first assignment is here", span: first }],
    hint: "put a label before this assignment",
  });
}

/** `user`: the name of a claim, or "`done when`". */
export function usesSteps(span: Span, user: string, operator: string): Diagnostic {
  const message = `under \`memory\`, ${user} cannot use \`${operator}\`: a futile read would count as a step`;
  return error("E0535", span, message, {
    hint: "say it with `at` and variables, as in `always eventually P at cs`, or use it only without `memory`",
  });
}

export function primeWithProcessState(span: Span, claim: string, level: string): Diagnostic {
  const cause = "a write reaches memory after its process has moved on";
  const message = `under \`memory ${level}\`, ${claim} cannot combine \`'\` with a label or a local: ${cause}`;
  return error("E0535", span, message, { hint: `check ${claim} in a model with \`memory sequential\`` });
}

export function linearizableWhenSafe(span: Span, claim: string): Diagnostic {
  return error("E0535", span, `\`memory safe\` cannot check the \`linearizable\` claim ${claim}`, {
    hint: `check ${claim} with \`memory sequential\` or \`memory tso\`, and name only other claims in this model`,
  });
}

const FAIRNESS = {
  branch: ["fairness cannot name a branch of", "make the label or the process fair instead"],
  outcome: ["fairness cannot depend on the outcome of", "remove `'` and `taken` from the condition"],
  strong: ["strong fairness cannot cover the `when` of", "use weak fairness"],
} as const;

export function fairnessOfSplitStep(span: Span, kind: keyof typeof FAIRNESS, step: string, label: Span): Diagnostic {
  const [problem, advice] = FAIRNESS[kind];
  return error("E0536", span, `${problem} ${step}, which \`memory\` turns into several steps`, {
    notes: [{ message: "the step begins here", span: label }],
    hint: `${advice}; ${ifAtomic(step)}`,
  });
}

export function channelWhenWeak(span: Span, channel: string, level: string): Diagnostic {
  const message = `\`memory ${level}\` allows no channel: a message in \`${channel}\` could overtake an earlier write`;
  return error("E0537", span, message, {
    hint: "pass the messages through shared variables; if the real machine delays no write, use `memory sequential`",
  });
}

export function atomicAccessInCrash(span: Span, level: string): Diagnostic {
  return error(
    "E0537",
    span,
    `under \`memory ${level}\`, an \`atomic def\` waits for earlier writes, but a crash cannot`,
    {
      hint: "put a label before this statement, so that it is a step of the recovery",
    },
  );
}

export function actionWritesWhenWeak(span: Span, action: string, variable: string, level: string): Diagnostic {
  const message = `under \`memory ${level}\`, the action ${action} cannot assign the shared variable \`${variable}\``;
  return error("E0537", span, message, {
    hint: `make ${action} a process; if the real program has no \`${variable}\`, list it after \`except\``,
  });
}

export function constraintNamedMemory(span: Span, level: string): Diagnostic {
  return error("E0537", span, `\`memory ${level}\` adds its own constraint with the name \`memory\``, {
    hint: "rename this constraint",
  });
}

export function endlessRegister(span: Span, variable: string, isInteger: boolean): Diagnostic {
  const message = `under \`memory safe\`, a read of \`${variable}\` can return any value, and its type has too many`;
  const hint = isInteger
    ? "name the greatest value to try, as in `memory safe up to 4`"
    : `use booleans or numbers; if the real program has no \`${variable}\`, list it after \`except\``;
  return error("E0538", span, message, { hint });
}
