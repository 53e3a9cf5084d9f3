/* Reads and edits the invariants in the text of a `.steps` spec, for the proof tab. */

import { Source, type Span } from "../../src/core/base/source.js";
import type { WholeModel } from "../../src/core/base/whole-steps.js";
import { isStepsModel } from "../../src/core/language/model.js";
import type { ClaimDeclaration, Spec, VarDeclaration } from "../../src/core/language/syntax/ast.js";
import { findWholeModel } from "../../src/core/language/syntax/memory.js";
import { parse } from "../../src/core/language/syntax/parse.js";
import { declarationsOf, labelsIn, localsOf } from "../../src/core/language/syntax/visit.js";
import { isTla } from "../spec-texts.js";
import type { SpecInput } from "../types.js";
import type { SpecError } from "./check.js";
import { compileSpec, diagnosticText, specError } from "./compile.js";
import { isLemmaAt, withLemmaMark, withoutLemmaMark } from "./lemma-marks.js";

export interface Invariants {
  readonly errors: readonly SpecError[];
  /** `isAnswer`: a lab asks the student to write it. */
  readonly written: readonly {
    readonly name: string;
    readonly formula: string;
    readonly doc: string | undefined;
    readonly isAnswer: boolean;
    /** Otherwise it is a requirement. In a lab, the invariants that the student writes are lemmas too. */
    readonly isLemma: boolean;
  }[];
  /** Formulas in the names of the spec. They show the syntax, and need not be true. */
  readonly examples: readonly string[];
  /** The words that a formula can use. */
  readonly words: readonly string[];
  /** The spec without the word `inductive`, which forbids lemmas. All offsets stay. */
  readonly plainText?: string;
  /** The model to offer, if the chosen one has `memory`. */
  readonly whole?: WholeModel | undefined;
}

export async function readInvariants(spec: SpecInput): Promise<Invariants> {
  if (isTla(spec)) return (await import("./lemmas-tla.js")).readInvariants(spec);
  const { model, diagnostics, source } = await compileSpec(spec);
  const own = treeOf(spec.text);
  // Only the compiled spec has the declarations of its parts.
  const tree = model && isStepsModel(model) && hasParts(own) ? model.tree.spec : own;
  const errors = model === undefined ? diagnostics.map((each) => specError(each, source, spec)) : [];
  if (tree === undefined) return { errors, written: [], examples: [], words: [] };
  const quote = (span: Span): string => source.slice(span);
  const named = [
    ...(["var", "def", "const", "type", "channel"] as const).flatMap((kind) => declarationsOf(tree.declarations, kind)),
    ...declarationsOf(tree.declarations, "process").flatMap((each) => [each, ...each.locals, ...labelsIn(each.body)]),
    ...declarationsOf(tree.declarations, "procedure").flatMap((d) => [d, ...localsOf(d), ...labelsIn(d.body)]),
  ];
  const lab = spec.lab === undefined ? undefined : treeOf(spec.lab);
  const given = invariantsOf(lab ?? tree).map(({ name }) => name.text);
  return {
    errors,
    written: invariantsOf(tree).map(({ name: { text: name }, predicate, span, doc }) => {
      const isAnswer = hasAnswerMark(spec.text.slice(0, span.start));
      const isLemma = isAnswer || !given.includes(name) || isLemmaAt(source.allText, span.start, name);
      return { name, formula: quote(predicate.span), doc, isAnswer, isLemma };
    }),
    plainText: spec.text.replace(/\binductive(?=\s+invariant\b)/g, (word) => " ".repeat(word.length)),
    whole: model && findWholeModel(tree, source, spec.model),
    examples: examplesOf(tree, quote),
    words: [...new Set([...named.map(({ name }) => name.text), "forall", "exists"])],
  };
}

export interface LemmaEdit {
  readonly spec: SpecInput;
  /** A formula, with or without `invariant Name:`. Undefined removes the invariant `replaces`. */
  readonly typed: string | undefined;
  readonly replaces?: string | undefined;
}

export type EditedSpec = (Pick<SpecInput, "text" | "files"> & { readonly name: string }) | { readonly error: string };

const HEAD = /^\s*(?:(?:inductive\s+)?invariant\b|lemma(?=\s+\S+\s*:))?\s*(?:([\p{L}_][\p{L}\p{N}_]*)\s*:(?!=))?/u;

/** Returns the new text, only if it compiles. */
export async function editLemma({ spec, typed, replaces }: LemmaEdit): Promise<EditedSpec> {
  if (isTla(spec)) return (await import("./lemmas-tla.js")).editLemma({ spec, typed, replaces });
  const tree = treeOf(spec.text);
  if (tree === undefined) return { error: "Correct the errors in the spec first." };
  const old = invariantsOf(tree).find(({ name }) => name.text === replaces);
  if (replaces !== undefined && old === undefined && hasParts(tree))
    return { error: `\`${replaces}\` is in a part of the spec. Change it in the editor.` };
  const [head = "", given] = HEAD.exec(typed ?? "") ?? [];
  const name = given ?? replaces ?? freshName(spec.text);
  const formula = typed?.slice(head.length).trim();
  const body = `${name}:${formula?.includes("\n") ? "\n  " : " "}${formula}`;
  let { text } = spec;
  if (old !== undefined && formula === undefined) text = withoutDeclaration(text, old.span);
  else if (old !== undefined) {
    text = text.slice(0, old.name.span.start) + body + text.slice(old.span.end);
    if (isLemmaAt(spec.text, old.span.start, old.name.text)) text = withLemmaMark(text, old.span.start, name, "//");
  } else if (formula !== undefined) {
    const at = placeOfLemma(tree, text);
    text = `${text.slice(0, at)}\ninvariant ${body}${text.slice(at)}`;
    // Without a `progress` block, the first invariant of a spec is what there is to prove.
    const hasGoal =
      invariantsOf(tree).length > 0 || hasParts(tree) || tree.declarations.some(({ kind }) => kind === "progress");
    if (hasGoal) text = withLemmaMark(text, at + 1, name, "//");
  }
  const { model, diagnostics } = await compileSpec({ ...spec, text });
  const [error] = model === undefined ? diagnostics : [];
  if (error === undefined) return { text, name };
  return {
    error: formula === undefined ? `The spec uses \`${name}\`. Untick its row instead.` : diagnosticText(error),
  };
}

interface BlockEdit {
  readonly text: string;
  readonly property: string;
  readonly block: string;
}

/** Returns the text with a `progress` block below its property, or at the end if that is imported. */
export function withBlock({ text, property, block }: BlockEdit): string {
  const claims = declarationsOf(treeOf(text)?.declarations ?? [], "claim");
  const at = afterComment(text, claims.find(({ name }) => name.text === property)?.span.end);
  return `${text.slice(0, at)}\n\n${block.trimEnd()}${text.slice(at)}`;
}

function treeOf(text: string): Spec | undefined {
  return parse(new Source("", text)).spec;
}

function hasParts(tree: Spec | undefined): boolean {
  return tree?.declarations.some(({ kind }) => kind === "include") ?? false;
}

function invariantsOf(tree: Spec): readonly ClaimDeclaration[] {
  return declarationsOf(tree.declarations, "claim").filter(({ claim }) => claim.endsWith("invariant"));
}

function hasAnswerMark(before: string): boolean {
  const lines = before.split("\n");
  const comments = lines.slice(lines.findLastIndex((line) => !/^\s*(\/\/|$)/.test(line)) + 1);
  return comments.some((line) => line.includes("@answer"));
}

function freshName(text: string): string {
  let number = 1;
  while (text.includes(`Lemma${number}`)) number += 1;
  return `Lemma${number}`;
}

/** Returns the end of the last invariant, after its comment. Without one, a lemma comes before the models. */
function placeOfLemma(tree: Spec, text: string): number {
  const last = invariantsOf(tree).at(-1) ?? tree.declarations.findLast(({ kind }) => kind !== "model");
  return afterComment(text, last?.span.end);
}

function afterComment(text: string, end = text.length): number {
  return end + (/^[ \t]*\/\/.*/.exec(text.slice(end))?.[0].length ?? 0);
}

/** Also removes its documentation, which would otherwise describe the next declaration. */
function withoutDeclaration(text: string, { start, end }: Span): string {
  const lines = withoutLemmaMark(text.slice(0, start), start).split("\n");
  if (lines.at(-1)?.trim() === "") lines.pop();
  while (lines.at(-1)?.trimStart().startsWith("///")) lines.pop();
  return lines.join("\n") + text.slice(end).replace(/^[ \t]*\/\/.*/, "");
}

function examplesOf(tree: Spec, quote: (span: Span) => string): readonly string[] {
  const [process] = declarationsOf(tree.declarations, "process");
  const [i, set] = [process?.parameter?.name.text, process?.parameter && quote(process.parameter.set.span)];
  const about = ({ name, type, initial }: VarDeclaration, prefix = ""): readonly string[] => {
    const isIndexed = quote(type.span).startsWith(`${set} ->`);
    const target = prefix + name.text + (isIndexed ? `[${i}]` : "");
    if (quote(type.span) === (isIndexed ? `${set} -> bool` : "bool")) return [target];
    const value = initial.kind === "value" ? quote(initial.value.span) : "";
    const simple = (isIndexed ? /^\[_: *(\w+|\{\})\]$/ : /^(\w+|\{\})$/).exec(value)?.[1];
    return simple === undefined ? [] : [`${target} != ${simple}`];
  };
  const [first = "…", second = "…"] = declarationsOf(tree.declarations, "var").flatMap((each) => about(each));
  if (process === undefined) return [`${first} => ${second}`];
  const member = (of = i): string => process.name.text + (of === undefined ? "" : `(${of})`);
  const labels = labelsIn(process.body).map(({ name }) => name.text);
  const [local] = process.locals.flatMap((each) => about(each, `${member()}.`));
  const [all, last] = [set === undefined ? "" : `forall ${i} in ${set}: `, labels.at(-1) ?? "done"];
  const k = i === "k" ? "m" : "k";
  return [
    `${all}${member()} at {${labels.slice(-2).join(", ")}} => ${first}`,
    ...(local === undefined ? [] : [`${all}${member()} at ${last} => ${local}`]),
    ...(set === undefined
      ? []
      : [
          `forall ${i}, ${k} in ${set}: ${i} != ${k} and ${member()} at ${last} => not ${member(k)} at ${last}`,
          `exists ${i} in ${set}: ${member()} at ${last} or ${first}`,
        ]),
  ];
}
