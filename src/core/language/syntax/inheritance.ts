import { closureOf } from "../../base/closure.js";
import type * as ast from "./ast.js";
import { declarationsOf, isClaim } from "./visit.js";

/*
 * `model b like a` takes over the constants, the verdicts and the settings of a, unless b has its own. It takes over
 * nothing that describes one search or proof: counts, the length of a counterexample, `deadlock`, `proved`, `compare`.
 */

/** Returns the models that a model builds on, the nearest first. The list ends before a model would repeat. */
export function basesOf(
  model: ast.ModelDeclaration,
  declarations: readonly ast.Declaration[],
): readonly ast.ModelDeclaration[] {
  if (model.base === undefined) return [];
  const byName = new Map(declarationsOf(declarations, "model").map((each) => [each.name.text, each]));
  return [...closureOf([model], ({ base }) => [(base && byName.get(base.text)) ?? model])].slice(1);
}

/** Returns a model with all that it inherits written out, and without a base. */
export function withInherited(
  model: ast.ModelDeclaration,
  declarations: readonly ast.Declaration[],
): ast.ModelDeclaration {
  const chain = [model, ...basesOf(model, declarations)];
  return chain.reduceRight((base, own) => inherit(own, base, declarations));
}

/** Returns all models, each with what it inherits. */
export function modelsOf(declarations: readonly ast.Declaration[]): readonly ast.ModelDeclaration[] {
  return declarationsOf(declarations, "model").map((model) => withInherited(model, declarations));
}

export function isSetting({ kind }: ast.Expectation): boolean {
  return kind === "reduced" || kind === "bounded";
}

function inherit(
  { base: like, ...own }: ast.ModelDeclaration,
  base: ast.ModelDeclaration,
  declarations: readonly ast.Declaration[],
): ast.ModelDeclaration {
  const given = new Set(own.constants.map(({ name }) => name.text));
  const constants = [...base.constants.filter(({ name }) => !given.has(name.text)), ...own.constants];

  const inherited = [...base.expectations];
  // A model that expects nothing expects every claim to hold. With an expectation, it has to list them.
  if (inherited.every(isSetting) && !own.expectations.every(isSetting)) {
    const { span } = like ?? own;
    const claims = declarations.filter(isClaim).map(({ name }) => ({ text: name.text, span }));
    const within = declarationsOf(declarations, "constraint").map(({ name }) => name);
    inherited.push({ kind: "holds", span, claims, within });
  }
  const expectations = [...inherited.flatMap((line) => withoutOverridden(line, own)), ...own.expectations];

  const hasLevel = own.memory?.some(({ kind }) => kind === "memory");
  const memory = [...(base.memory ?? []).filter(({ kind }) => kind !== "memory" || !hasLevel), ...(own.memory ?? [])];
  return { ...own, constants, expectations, ...(memory.length > 0 && { memory }) };
}

/** Returns what remains of a line of the base in the model `own`. */
function withoutOverridden(line: ast.Expectation, own: ast.ModelDeclaration): readonly ast.Expectation[] {
  if (line.kind !== "holds" && line.kind !== "fails") return isSetting(line) ? [line] : [];
  // A claim that is proved cannot fail.
  const overriding = line.kind === "fails" ? ["holds", "fails", "proved"] : ["holds", "fails"];
  const named = own.expectations.flatMap((each) =>
    "claims" in each && overriding.includes(each.kind) ? each.claims : [],
  );
  const claims = line.claims.filter((claim) => named.every(({ text }) => text !== claim.text));
  if (claims.length === 0) return [];
  return [line.kind === "fails" ? { ...line, claims, steps: undefined } : { ...line, claims }];
}
