import type { Trace } from "everystep";
import type { Source } from "../../src/core/base/source.js";
import type { Declaration, ModelDeclaration } from "../../src/core/language/syntax/ast.js";
import { parse } from "../../src/core/language/syntax/parse.js";
import { declarationsOf } from "../../src/core/language/syntax/visit.js";
import { isSameDatum } from "../../src/core/report/plain-data.js";
import { headingOf, replaceSpans } from "../../src/tools/lab/declarations.js";
import type { Grade, Lab } from "../../src/tools/lab/lab.js";
import type { SpecInput } from "../types.js";
import { type Outcome, outcomesOf } from "./check.js";
import { compileSpec, readSettings, type Settings, stepperOf } from "./compile.js";
import { replayTrace } from "./walks.js";

/* Prepares the run of a hint for stepping. Its spec has the student's answer, but no solution or hidden claim. */

export interface HintRun {
  readonly spec: SpecInput;
  readonly settings: Settings;
  readonly outcome: Outcome;
  /** The text of the editor, if `spec` begins with it, so that the editor can mark the steps. */
  readonly editorText: string | undefined;
  readonly isModelHidden: boolean;
  /** The steps of the run that the answer takes. */
  readonly steps: number;
}

export async function runOfHint(answer: SpecInput, lab: Lab, grade: Grade): Promise<HintRun | undefined> {
  const { hint, ignored } = grade;
  const model = declarationsOf(lab.spec.declarations, "model").find(({ name }) => name.text === grade.model);
  const found = hint?.result && outcomesOf(hint.result).find(({ trace }) => trace !== undefined);
  if (hint === undefined || model === undefined || found?.trace === undefined) return undefined;
  const { trace, name, text, status, failure } = found;
  // The explanation of a hidden claim or of an error could quote the solution.
  const isVisible = (d: Declaration) => d.kind === "claim" && d.name.text === name && !lab.hidden.includes(d);
  const reasons = lab.spec.declarations.some(isVisible) ? found.reasons : [];
  // The other invariants may be hidden.
  const weakness =
    found.weakness && lab.spec.declarations.some(isVisible) ? { ...found.weakness, others: [] } : undefined;
  const outcome: Outcome =
    hint.kind === "allows"
      ? { name, text, status, failure, trace, reasons, weakness }
      : { name, text, status: "undecided", trace, reasons: [] };
  const isModelHidden = lab.hidden.includes(model);
  const own = isModelHidden ? `${answer.text}\n${withoutExpectations(model, lab.source)}\n` : answer.text;
  const answered = withoutHiddenClaims(hint.source, lab);
  let best: HintRun | undefined;
  for (const each of ignored.length === 0 ? [own, answered] : [answered]) {
    const spec = { ...answer, text: each, model: model.name.text, constants: grade.constants ?? {}, allClaims: false };
    const steps = await countReplayed(spec, trace);
    if (steps === undefined || steps <= (best?.steps ?? -1)) continue;
    const editorText = each === own ? answer.text : undefined;
    best = { spec, settings: await readSettings(spec), outcome, editorText, isModelHidden, steps };
    if (steps + 1 === trace.states.length) break;
  }
  return best;
}

/** Returns how many steps of a trace a spec takes; undefined if it has errors or other variables. */
async function countReplayed(spec: SpecInput, trace: Trace): Promise<number | undefined> {
  if ((await compileSpec(spec)).model === undefined) return undefined;
  const namesIn = ({ variables }: { readonly variables: readonly { readonly name: string }[] }) =>
    variables.map(({ name }) => name);
  if (!isSameDatum(namesIn(await stepperOf(spec)), namesIn(trace))) return undefined;
  return (await replayTrace({ spec, trace })).steps.length;
}

function withoutHiddenClaims(source: Source, lab: Lab): string {
  const visible = new Set(lab.spec.declarations.filter((d) => !lab.hidden.includes(d)).map(headingOf));
  const replace = (d: Declaration): string | undefined => {
    if (d.kind === "model") return withoutExpectations(d, source);
    return (d.kind === "claim" || d.kind === "show") && !visible.has(headingOf(d)) ? "\n" : undefined;
  };
  const replacements = (parse(source).spec?.declarations ?? []).flatMap((d) => {
    const text = replace(d);
    return text === undefined ? [] : [{ span: d.span, text }];
  });
  return replaceSpans(source.text, replacements);
}

function withoutExpectations({ span, name, constants, memory = [] }: ModelDeclaration, source: Source): string {
  const from = (constants.at(-1)?.value ?? name).span.end;
  const machine = memory.map((line) => source.slice(line.span)).join("  ");
  return `${source.text.slice(span.start, source.text.indexOf("{", from))}{${machine}}`;
}
