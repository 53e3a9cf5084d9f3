/* What the proof tab reads and edits in a TLA+ model. It loads no prover. */

import type { EveryChoices } from "../../src/tools/prove/table/every-choices.js";
import { freshNames } from "../../src/tools/prove/tla/lemmas/module-text.js";
import {
  definitionsIn,
  invariantNames,
  type TlaModel,
  withInvariant,
} from "../../src/tools/prove/tla/lemmas/written.js";
import { configOf, withText } from "../spec-texts.js";
import type { SpecInput } from "../types.js";
import { compileSpec, diagnosticText, specError } from "./compile.js";
import { isLemmaAt, withLemmaMark, withoutLemmaMark } from "./lemma-marks.js";
import type { EditedSpec, Invariants, LemmaEdit } from "./lemmas.js";

export async function tlaModelOf(spec: SpecInput): Promise<TlaModel | undefined> {
  return (await compileSpec(spec)).model as TlaModel | undefined;
}

export async function readInvariants(spec: SpecInput): Promise<Invariants> {
  const [model, { diagnostics, source }] = [await tlaModelOf(spec), await compileSpec(spec)];
  if (model === undefined)
    return { errors: diagnostics.map((each) => specError(each, source, spec)), written: [], examples: [], words: [] };
  const { names, variables } = model.spec;
  const definitions = definitionsIn(spec.text);
  const written = invariantNames(model.spec).flatMap((name) => {
    const definition = definitions.get(name);
    if (definition === undefined) return [];
    const isLemma = isLemmaAt(spec.text, definition.span.start, name);
    return { name, formula: definition.formula, doc: undefined, isAnswer: false, isLemma };
  });
  const [, variable, set] =
    names.has("ProcSet") && names.has("pc")
      ? ["", "pc", "ProcSet"]
      : (/(\w+) *= *\[\w+ \\in ([\w.]+) *\|->/.exec(spec.text) ?? []);
  const examples =
    set === undefined
      ? [`${variables[0]?.name} = … => ${variables.at(-1)?.name} \\in {…}`]
      : [
          `\\A p \\in ${set} : ${variable}[p] = … => …`,
          `Name == \\E p, q \\in ${set} : p # q /\\ ${variable}[p] = ${variable}[q]`,
        ];
  return { errors: [], written, examples, words: [...names.keys()].filter((name) => /^\w+$/.test(name)) };
}

/** Offers the constants that are integers or sets. The translation may still refuse one. */
export async function everyChoices(spec: SpecInput): Promise<EveryChoices> {
  const constants = (await tlaModelOf(spec))?.constants ?? [];
  const sets = constants.filter(({ value }) => typeof value === "object" && value !== null && "set" in value);
  const names = constants
    .filter((each) => typeof each.value === "number" || sets.includes(each))
    .map(({ name }) => name);
  return {
    names,
    preferred: names.includes("N") ? ["N"] : sets.length > 0 ? sets.map(({ name }) => name) : names.slice(0, 1),
  };
}

/** `typed` is a formula, with or without `Name ==`. */
export async function editLemma({ spec, typed, replaces }: LemmaEdit): Promise<EditedSpec> {
  const loaded = (await tlaModelOf(spec))?.spec;
  if (loaded === undefined) return { error: "Correct the errors in the spec first." };
  const [head = "", given] = /^(?:\s|\\\*.*\n)*(\w+)\s*==/.exec(typed ?? "") ?? [];
  const name = given ?? replaces ?? freshNames(loaded.input, 1).join();
  // Blanks in the place of the name keep bullets aligned.
  const lines = typed
    ?.replace(head, head.replace(/\S/g, " "))
    .replace(/^\s*\n/, "")
    .trimEnd();
  const lemma = lines === undefined ? undefined : { name, formula: lines.includes("\n") ? lines : lines.trim() };
  const { text: changed, config } = withInvariant(loaded, lemma, replaces);
  const [old, added] = [definitionsIn(spec.text).get(replaces ?? "")?.span, definitionsIn(changed).get(name)?.span];
  // The first invariant of a model is what there is to prove.
  const isLemma = old ? isLemmaAt(spec.text, old.start, replaces ?? "") : loaded.invariants.length > 0;
  let text = changed;
  if (old && lemma === undefined) text = withoutLemmaMark(changed, old.start);
  else if (added && isLemma) text = withLemmaMark(changed, added.start, name, "\\*");
  const edited = withText({ ...spec, text }, configOf(spec), config);
  const { model, diagnostics } = await compileSpec(edited);
  const [error] = model === undefined ? diagnostics : [];
  if (error === undefined) return { text, files: edited.files, name };
  return { error: lemma ? diagnosticText(error) : `The spec uses \`${name}\`. Untick its row instead.` };
}
