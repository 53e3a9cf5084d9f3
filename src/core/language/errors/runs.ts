import {
  correcting,
  type Diagnostic,
  error,
  type Hint,
  joinCode,
  suggestionHint,
  withAdvice,
} from "../../base/diagnostic.js";
import { limits } from "../../base/limits.js";
import type { Span } from "../../base/source.js";
import { firstNote } from "../names/symbols.js";
import type { Name } from "../syntax/ast.js";

/* E066x: runs. */

const WORDS = ["expect", "refused", "fails", "lose"];

/** A hint lists no more names than this. */
const MAX_LISTED = 12;

function choiceHint(written: string, known: readonly string[], otherwise: Hint): Hint {
  const names = [...new Set(known)];
  const list = `${joinCode(names.slice(0, MAX_LISTED))}${names.length > MAX_LISTED ? ", among others" : ""}`;
  return (
    suggestionHint(written, names) ??
    (names.length === 0 ? otherwise : `there ${names.length === 1 ? "is" : "are"} ${list}`)
  );
}

export function unknownModelOfRun({ text, span }: Name, models: readonly string[]): Diagnostic {
  const hint = choiceHint(text, models, `remove \`in model ${text}\`: this spec has no models`);
  return error("E0660", span, `there is no model \`${text}\``, { hint });
}

export function secondRun({ text, span }: Name, first: Span): Diagnostic {
  return error("E0660", span, `two runs have the name \`${text}\``, { notes: firstNote(first), hint: "rename one" });
}

export function runTooLong(span: Span): Diagnostic {
  const hint = "replace a stretch of steps by `until`, or equal lines by `repeat 9 times Tick`";
  return error("E0660", span, `a run has at most ${limits.runLines.value} lines`, { hint });
}

/** The most lines of a run, with each `repeat` written out. */
export const MAX_REPEATED = 10_000;

export function notACount(span: Span): Diagnostic {
  const hint = `with each \`repeat\` written out, a run has at most ${MAX_REPEATED} lines`;
  return error("E0660", span, "`repeat` needs a constant number that is neither negative nor too large", { hint });
}

export function unknownStepOfRun({ text, span }: Name, steps: readonly string[]): Diagnostic {
  const message = `there is no step \`${text}\``;
  if (text === "crash")
    return error("E0661", span, message, { hint: "write the crash of a process as `P(1) (crash)`" });
  const isWord = WORDS.includes(text);
  const hint = isWord
    ? `write a blank after \`${text}\`, and go on in the same line`
    : (suggestionHint(text, [...steps, "until", ...WORDS]) ?? choiceHint(text, steps, "declare it"));
  return error("E0661", span, message, { hint });
}

export function unknownPartOfStep(
  { text, span }: Name,
  part: "label" | "branch" | "choice",
  step: string,
  known: readonly string[],
): Diagnostic {
  return error("E0661", span, `\`${step}\` has no ${part} \`${text}\``, {
    hint: choiceHint(text, known, correcting("leave it out", "remove")),
  });
}

export function wrongCountOfArguments(span: Span, step: string, count: number): Diagnostic {
  const message = `\`${step}\` takes ${count === 0 ? "no" : count} argument${count === 1 ? "" : "s"}`;
  const hint = count === 0 ? `write \`${step}\`` : "give all of them, with `_` for any value, or none";
  return error("E0662", span, message, { hint });
}

export function impossibleStep(span: Span, message: string, hint: string): Diagnostic {
  return error("E0662", span, message, { hint });
}

export function unknownSymmetricValue({ text, span }: Name, size: number | undefined): Diagnostic {
  const [type] = text.split("#");
  const hint =
    size === undefined ? `\`${type}\` is not a symmetric type` : `they are \`${type}#1\` to \`${type}#${size}\``;
  return error("E0662", span, `there is no value \`${text}\``, { hint });
}

export function notAClaimOfRuns({ text, span }: Name, isDeclared: boolean, claims: readonly string[]): Diagnostic {
  if (!isDeclared) return error("E0663", span, `there is no claim \`${text}\``, { hint: choiceHint(text, claims, "") });
  return error("E0663", span, `a run does not check \`${text}\`, which is no invariant, step invariant or property`, {
    hint: `write \`fails ${text}\` in a model, or say with \`expect\` what goes wrong`,
  });
}

export function unknownRun(name: string, runs: readonly string[]): Diagnostic {
  const hint = choiceHint(name, runs, "declare it in a .steps spec: `run NAME { … }`");
  const message = `there is no run \`${name}\``;
  return withAdvice({ code: "E0664", severity: "error", message, notes: [] }, { hint });
}

export function runOfOtherModel(name: string, model: string): Diagnostic {
  const message = `the run \`${name}\` does not belong to the model \`${model}\``;
  return { code: "E0664", severity: "error", message, notes: [], hint: "leave out --model: a run chooses its model" };
}
