import { closureOf } from "../../../core/base/closure.js";
import { locationOf } from "../../../core/base/module-location.js";
import type { Gap } from "../../../core/contracts/remarks/gap.js";
import type { Definition, Expr, Name, Named, Spec } from "../../core.js";
import { bodyOf, childrenOf, expressionsOf, nativeNameOf, reachedFrom } from "../../evaluate/index.js";

/*
 * A call like `RandomElement(S)` has several values, and a search takes one. In `Init`, a step or a claim, that leaves
 * the others unchecked. In a constant, as in `Size == RandomElement(1..9)`, it only chooses the instance.
 */

/** The built-in `Gen` is refused, but a copy of the module beside the spec gives it a value. */
const GUESSES: ReadonlySet<string> = new Set(["Apalache!Guess", "Apalache!Gen", "Option!OptionGuess"]);

const REPAIR = "write `\\E x \\in S` in `Init` or a step, or `\\A x \\in S` in a claim.";

/** Returns the name of the operator, if it has many values in Apalache, and one here. */
export function guessOf(expr: Expr): string | undefined {
  if (expr.kind !== "call" || expr.target.kind !== "definition") return undefined;
  const [set] = expr.args;
  if (set?.kind === "set" && set.items.length < 2) return undefined;
  const name = expr.target.name.split("!").at(-1);
  return GUESSES.has(`${expr.target.module}!${name}`) ? name : undefined;
}

export function isDraw(expr: Expr): boolean {
  return nativeNameOf(expr)?.startsWith("Random") === true;
}

/** Tells which definitions have one value for the whole check. */
export class ConstantDefinitions {
  /** The constants of instances that may stand for something that changes, as in `INSTANCE M WITH Top <- x`. */
  readonly #replaced = new Set<Name>();
  readonly #changes = new Map<Definition, boolean>();

  constructor(spec: Spec) {
    const substitutions = expressionsOf(spec).flatMap((expr) =>
      expr.kind === "instance" ? expr.instance.substitutions : [],
    );
    const isOfParameter = (expr: Expr): boolean => expr.kind === "call" && expr.target.kind === "parameter";
    for (let known = -1; known < this.#replaced.size;) {
      known = this.#replaced.size;
      for (const { declaration, expr } of new Set(substitutions))
        if (this.#mayChange(expr) || [...closureOf([expr], childrenOf)].some(isOfParameter))
          this.#replaced.add(declaration);
    }
  }

  /** Returns the definition that a call names, if it is constant. */
  of(call: Expr): Definition | undefined {
    if (call.kind !== "call" || call.target.kind === "parameter") return undefined;
    const definition = call.target.kind === "definition" ? call.target : call.target.definition;
    if (definition === undefined || definition.isInLet || definition.parameters.length > 0) return undefined;
    return this.#changes.getOrInsertComputed(definition, () => this.#mayChange(definition.body))
      ? undefined
      : definition;
  }

  #mayChange(root: Expr): boolean {
    return [...reachedFrom([root])].some(
      (expr) =>
        expr.kind === "call" &&
        (expr.target.kind === "variable" ||
          this.#replaced.has(expr.target) ||
          /^TLC[GS]et/.test(nativeNameOf(expr) ?? "")),
    );
  }
}

/** The calls outside constants that take one of several values, and the claims that depend on them. */
export interface Sampling {
  readonly calls: readonly Expr[];
  /** Undefined for all. */
  readonly claims: readonly string[] | undefined;
  /** True if the calls are evaluated only after the verdicts on the search. */
  readonly isLate: boolean;
}

/** A constraint is a bound, even if it draws. */
export function listSamplings(spec: Spec): Sampling[] {
  if (!expressionsOf(spec).some(isSample)) return [];
  const { specification, init, next, invariants, properties, postconditions } = spec;
  const constants = new ConstantDefinitions(spec);
  const all = [
    { calls: samplesIn([specification, init, next], constants), claims: undefined, isLate: false },
    ...[...invariants, ...properties, ...postconditions].map((claim) => ({
      calls: samplesIn([claim], constants),
      claims: [claim.name],
      isLate: postconditions.includes(claim),
    })),
  ];
  return all.filter(({ calls }) => calls.length > 0);
}

function isSample(expr: Expr): boolean {
  return isDraw(expr) || guessOf(expr) !== undefined;
}

/** An entry of the configuration is no constant itself, even if it reads no variable. */
function samplesIn(entries: readonly (Named | undefined)[], constants: ConstantDefinitions): readonly Expr[] {
  const roots = entries.flatMap((each) => (each ? (bodyOf(each.expr) ?? each.expr) : []));
  const partsOf = (expr: Expr): readonly Expr[] => {
    const body = constants.of(expr) ? undefined : bodyOf(expr);
    return body === undefined ? childrenOf(expr) : [...childrenOf(expr), body];
  };
  return [...closureOf(roots, partsOf)].filter(isSample);
}

/** @param hasDrawn true for a random call that has had several values to choose from */
export function gapOfSampling(
  { calls, claims, isLate }: Sampling,
  { source }: Spec,
  hasDrawn: (call: Expr) => boolean,
): Gap | undefined {
  const call = calls.find((each) => isLate || !isDraw(each) || hasDrawn(each));
  if (call === undefined) return undefined;
  const reason = `only one value of \`${guessOf(call) ?? nativeNameOf(call)}\` was tried`;
  const { module, beginLine } = locationOf(source, call.span);
  const repair = `To check all values, replace the call in line ${beginLine} of ${module}: ${REPAIR}`;
  return { code: "random sample", reason, repair, ...(claims && { claims }) };
}
