import { present } from "../../../../core/base/present.js";
import { unlessThrown } from "../../../../core/base/unless-thrown.js";
import type { Spec, SpecInput } from "../../../../tla/core.js";
import { conjunctsOf } from "../../find/format-invariant.js";
import { type NominalParts, Problem, type VocabularyLimits } from "../../problem.js";
import type { FoundInvariant } from "../../result.js";
import type { Representation } from "../translate/representation.js";
import type { Translation } from "../translate/translation.js";
import { Unprintable } from "./formula.js";
import { appended, freshNames, instancesOf, missingModules, textsOf } from "./module-text.js";
import { Printer } from "./printer.js";
import { partsOf, Values } from "./values.js";

const WIDTH = 99;
const [BULLET, CONTINUATION] = ["\n  /\\ ", "\n       "];
/** Where a long line is broken, the best first. */
const BREAKS = [/ (?==> )/g, /(?<= :) /g, / (?=\/\\ |\\\/ )/g];

/** Prints `.steps` formulas about a translation as TLA+, each on one line. Undefined stands for one without a form. */
export function tlaFormulas(formulas: readonly string[], spec: Spec, translation: Translation): (string | undefined)[] {
  const { text, every } = translation;
  let stem = "Lemma";
  while (text.includes(stem)) stem += "x";
  const declarations = formulas.map((formula, at) => `invariant ${stem}${at}: ${formula}`);
  const model = new Problem({ text }).withText(declarations.join("\n")).modelForEvery(every);
  const values = new Values(spec, translation);
  // `names` lacks the instances.
  const defined = textsOf(spec.input).match(/\b\w+(?=\s*(?:\([^()]*\)\s*)?==\s*INSTANCE)/g) ?? [];
  const taken = new Set([...spec.names.keys(), ...defined]);
  return formulas.map((_, at) => {
    return unlessThrown([Unprintable], () =>
      new Printer(model, values, taken).lemma(present(model.claims.find(({ name }) => name === stem + at)?.predicate)),
    );
  });
}

/** Returns a definition to paste at the end of the module, or undefined if a lemma cannot be said in TLA+. */
export function tlaLemmas(found: FoundInvariant, spec: Spec, translation: Translation): FoundInvariant | undefined {
  const formulas = tlaFormulas(conjunctsOf(found.text.slice(found.text.indexOf(":") + 1)), spec, translation);
  if (!formulas.every((each) => each !== undefined)) return undefined;
  const name = present(freshNames(spec.input, 1, (number) => `Reason${number === 1 ? "" : number}`)[0]);
  const missing = missingModules(formulas.join("\n"), spec);
  const remark = missing.length === 0 ? "" : `\\* Needs EXTENDS ${missing.join(", ")}.\n`;
  return { name, count: formulas.length, text: [`${remark}${name} ==`, ...formulas.map(wrap)].join(BULLET) };
}

/** Returns the conjuncts of a text of `tlaLemmas`, each on one line. */
export function formulasIn(text: string): readonly string[] {
  return text.replaceAll(CONTINUATION, " ").split(BULLET).slice(1);
}

/** Adds a result of `tlaLemmas` to the module and to its claims. */
export function withLemmas(input: SpecInput, { name, text }: FoundInvariant): SpecInput {
  const definition = text.replace(/^\\\* Needs EXTENDS (.*)\.\n/, (_, names: string) => instancesOf(names.split(", ")));
  return { ...input, text: appended(input.text, definition), claims: [...input.claims, name] };
}

/** Keeps the finder from what only the translation has: the cut of `Nat`, and the numbers of model values. */
export function vocabularyLimits({ constants, variables }: Translation): VocabularyLimits {
  const nominalIn = (of: Representation): NominalParts => {
    if (of.kind === "map") return [nominalIn(of.key), [of.isBoxed ? [nominalIn(of.of)] : nominalIn(of.of)]];
    return of.kind === "element" || partsOf(of).map(nominalIn);
  };
  return {
    cuts: constants.filter(({ kind }) => kind === "cut").map(({ id }) => id),
    nominal: variables.map(({ id, of }) => ({ variable: id, parts: nominalIn(of) })),
    nominalSets: constants.flatMap((each) => (each.kind === "subset" && each.of.kind !== "integer" ? each.id : [])),
  };
}

function wrap(line: string): string {
  const room = WIDTH - CONTINUATION.length;
  if (line.length <= room) return line;
  const code = line.replace(/"(?:\\.|[^"])*"/g, (string) => "_".repeat(string.length));
  const at = BREAKS.flatMap((each) => [...code.matchAll(each)].reverse()).find(
    ({ index }) => index > room / 4 && index <= room,
  )?.index;
  return at === undefined ? line : line.slice(0, at) + CONTINUATION + wrap(line.slice(at + 1));
}
