/* Restates what the prover and the compiler say about a translation in the terms of its module. */
import { type Cause, causeOf } from "../../../core/base/cause.js";
import { type Diagnostic, joinList } from "../../../core/base/diagnostic.js";
import { isInside, type Span } from "../../../core/base/source.js";
import type { TlaModel } from "../../../tla/engine/model.js";
import type { ProofVerdict } from "../result.js";
import { cannotTake } from "./errors.js";
import { ANY_CHOICE, type Site, type Translation } from "./translate/translation.js";

/** Returns the sites around a part of the translation, the innermost first. */
export function sitesAround(span: Span | undefined, { sites }: Translation): readonly Site[] {
  return sites.filter((site) => isInside(span, site)).sort((a, b) => a.end - a.start - (b.end - b.start));
}

/** Returns the name of a claim or an action. */
export function nameOf(id: string, { claims, actions }: Translation): string | undefined {
  return [...claims, ...actions].find((each) => each.id === id)?.name;
}

/** Returns the TLA+ expression for an integer of the translation. Undefined if it has none. */
export function integerOf(id: string, { constants }: Translation): string | undefined {
  const constant = constants.find((each) => each.id === id);
  if (constant?.kind === "size") return `Cardinality(${constant.name})`;
  return constant?.kind === "integer" ? constant.name : undefined;
}

const OPERATORS = new Map([
  ["div", "\\div"],
  ["mod", "%"],
  ["==", "="],
  ["!=", "#"],
  ["and", "/\\"],
  ["in", "\\in"],
  ["not in", "\\notin"],
  ["intersect", "\\cap"],
  ["size", "Cardinality"],
]);

/** Restates a condition on constants that the prover has written. */
export function restateCondition(condition: string, translation: Translation): string {
  const setOf = (word: string) => translation.constants.find(({ kind, id }) => kind === "subset" && id === word)?.name;
  const restate = (word: string) => integerOf(word, translation) ?? setOf(word) ?? OPERATORS.get(word) ?? word;
  return condition.replaceAll(/not in\b|\w+|[=!]=/g, restate);
}

const NO_BOUND =
  "a sequence that is filtered, folded or inside a set needs a proved bound on its length, of at most 32";

/** Restates an activity, or a reason with its cause. */
export function restateClause(clause: string, translation: Translation, cause?: ProofVerdict["cause"]): string {
  if (cause === "no bound") return NO_BOUND;
  const restateSize = (size: string, before: string, after = ""): string => {
    const values = [...size.matchAll(/(\w+)( = -?\d+)/g)].flatMap(
      ([, id = "", value = ""]) => integerOf(id, translation)?.concat(value) ?? [],
    );
    return values.length === 0 ? "" : before + values.join(", ") + after;
  };
  return clause
    .replace(/ at (\w+ = -?\d+(, |$))+$/, (size) => restateSize(size, " at "))
    .replace(/^for (\w+ = -?\d+, )+/, (size) => restateSize(size, "for ", ", "))
    .replaceAll(/`(\w+)`/g, (_, id: string) => `\`${nameOf(id, translation) ?? id}\``);
}

/** What the errors that quote `.steps` mean, by their cause or their code. */
const CONSTRUCTS: Partial<Record<Cause | `E${number}`, string>> = {
  "collection in a key": "sets, functions or sequences of varying size as elements of a domain",
  "sequence in a key": "a function whose domain has sequences of any length",
  "subsets of unlisted set": "`SUBSET` of a set of unbounded size, whose elements contain sets or sequences",
  "size of unlisted set": "`Cardinality` of a set of unbounded size",
  "fold of unlisted set": "a sum, a fold or a recursion over a set of unbounded size",
  "choice from unlisted set": "a `CHOOSE`, a minimum or a maximum in this place, over a set of unbounded size",
  "unlisted set": "this operation on a set of unbounded size",
  E1311: "a range with this bound for every value of the constants",
  E1312: "functions or sets whose domains agree only for some values of the constants",
  E1321: "constants for which it finds no least values that satisfy each `ASSUME`",
};

/** Restates an error of the compiler or the encoder. Its span is one of the module's file table. */
export function restateRefusal(refusal: Diagnostic, translation: Translation): Diagnostic {
  const { code, message, span } = refusal;
  // A message that quotes no code is true of both languages.
  const what =
    CONSTRUCTS[causeOf(refusal) ?? (code as `E${number}`)] ??
    /^`prove` cannot encode ([^`]*)$/.exec(message)?.[1] ??
    "these values, for which it finds no types";
  const isVarying = translation.constants.some(({ kind }) => kind !== "cut");
  const hint = isVarying ? "a proof with fewer constants in `--every` may take it" : "`everystep check` takes it";
  const start = span && { start: span.start, end: span.start + 1 };
  const [site] = [...sitesAround(span, translation), ...sitesAround(start, translation)];
  // A declaration has no site.
  const line = span && translation.text.slice(translation.text.lastIndexOf("\n", span.start) + 1);
  const id = line?.match(/^(?:var|action|(?:step )?invariant) (\w+)/)?.[1];
  const declared = [...translation.variables, ...translation.actions, ...translation.claims];
  return cannotTake(what, (site ?? declared.find((each) => each.id === id))?.span, hint);
}

/** The reason for a claim that is proved only with the candidates that a check takes. */
export function trueAsChecked(model: TlaModel, translation: Translation): string {
  return `it is true for TLC's choice, but not proved for every other candidate of ${choicesOf(model, translation)}`;
}

export function withEveryChoice(reason: string, model: TlaModel, translation: Translation): string {
  return `${reason}, and a proof has to cover every candidate of ${choicesOf(model, translation)}, not only TLC's`;
}

function choicesOf({ source, spec }: TlaModel, { sites }: Translation): string {
  const spans = sites.flatMap(({ doubt, span }) => (doubt === ANY_CHOICE ? span : []));
  const places = spans
    .sort((one, other) => one.start - other.start)
    .map((span) => source.locate(span))
    .map(
      ({ source: file, span }) =>
        `line ${file.lineOf(span.start)}${file.name === spec.input.name ? "" : ` of ${file.name}`}`,
    );
  return `the \`CHOOSE\` in ${joinList([...new Set(places)])}`;
}
