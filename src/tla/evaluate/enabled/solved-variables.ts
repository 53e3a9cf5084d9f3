import type { Span } from "../../../core/base/source.js";
import type { Declaration } from "../../core.js";
import { isAboutNextState } from "../../expressions.js";
import { traverse } from "../children.js";
import type { Runtime, StateCells } from "../context.js";
import { type ModuleScope, part, type Term, type TermBinding } from "../scope.js";
import { Trait } from "../summary.js";
import { isRecursiveCall, unfold } from "../unfold.js";

/*
 * Decides which variables an `ENABLED` inside instances solves for. TLA+ binds the primed variables of an `ENABLED`
 * before it substitutes (Lamport, "Specifying Systems", section 17.8). TLC substitutes first.
 *
 * If distinct variables replace the primed variables of an instance, both orders agree on the actions of that instance,
 * and the instance is substituted first. Then an action that comes from outside, as an argument or by the
 * configuration, is about the same variables as the subscript inside.
 *
 * Otherwise the `ENABLED` solves for the variables of the instance. If it also primes a variable from outside, the two
 * would change independently, which no author means. That is refused.
 */

export interface Solved {
  /** The instance whose own variables get values. Undefined if those of the root module do. */
  readonly instance: ModuleScope | undefined;
  /** Defined if the `ENABLED` is refused. */
  readonly mixture: Mixture | undefined;
}

/** The primed variables of an `ENABLED`: one of the instance around it, and one from outside. */
export interface Mixture {
  readonly span: Span;
  readonly own: Declaration;
  readonly outer: Declaration;
}

/** Variables by the module that declares them, for each module around an `ENABLED`, from the innermost to the root. */
type Variables = ReadonlyMap<ModuleScope, Set<Declaration>>;

/** @param now the state in which the `ENABLED` of `action` is evaluated */
export function solvedBy(action: Term, run: Runtime, now?: StateCells): Solved {
  const innermost = action.scope.module;
  if (innermost === innermost.root) return { instance: undefined, mixture: undefined };
  const variables = new Map<ModuleScope, Set<Declaration>>();
  for (let module: ModuleScope | undefined = innermost; module !== undefined; module = module.outer)
    variables.set(module, new Set());
  addPrimed(action, variables, run);
  for (const [module, own] of variables) {
    const [first] = own;
    variables.delete(module);
    if (first === undefined || module === module.root) continue;
    const images = [...own].map((each) => imageOf(module.substitutions.get(each)?.term as Term, variables, run));
    const isDistinct = (image: Image | undefined, at: number): boolean =>
      image !== undefined && at === images.findIndex((each) => each?.all === image.all && each.name === image.name);
    if (!images.every(isDistinct) || now?.solved?.instance === module) {
      const [outer] = [...variables.values()].flatMap((each) => [...each]);
      return { instance: module, mixture: outer && { span: action.expr.span, own: first, outer } };
    }
    for (const image of images) image?.all.add(image.name);
  }
  return { instance: undefined, mixture: undefined };
}

interface Image {
  readonly name: Declaration;
  readonly all: Set<Declaration>;
}

/** Returns the variable that a term names; undefined for any other expression. */
function imageOf(given: Term, variables: Variables, run: Runtime): Image | undefined {
  for (let term: Term | undefined = given; term !== undefined; term = unfold(term, run)?.term) {
    const { expr, scope } = term;
    if (expr.kind === "call" && expr.target.kind === "variable") {
      const all = variables.get(scope.module.ownerOf(expr.target) ?? scope.module.root);
      if (all !== undefined) return { name: expr.target, all };
    }
    // A term that reads no state may be a constant that the configuration defines in terms of itself.
    if (isRecursiveCall(term, run) || run.analysis.facts(term).hasCells || run.analysis.isFixed(term)) break;
  }
  return undefined;
}

/** Adds the variables that an action reads or assigns in the next state. */
function addPrimed(action: Term, variables: Variables, run: Runtime): void {
  const { analysis } = run;
  const seen = new Set<TermBinding>();
  const addAll = ({ expr, scope }: Term): void => {
    for (const name of analysis.of(expr).free.keys()) {
      const all = name.kind === "variable" ? variables.get(scope.module.ownerOf(name) ?? scope.module.root) : undefined;
      const binding = analysis.bindingOf(name, scope);
      if (all !== undefined) all.add(name as Declaration);
      else if (binding?.kind === "term" && seen.size < seen.add(binding).size) addAll(binding.term);
    }
  };
  traverse(action, run, (term, mayEnter) => {
    const { expr } = term;
    if ((analysis.facts(term).traits & Trait.primes) === 0) return false;
    if (expr.kind === "unary" && expr.operator === "enabled") return false;
    if (!mayEnter || isAboutNextState(expr)) addAll(term);
    else if (expr.kind === "box" || expr.kind === "angle") addAll(part(term, expr.subscript));
    else if (expr.kind === "binary" && expr.operator === "compose") addAll(part(term, expr.right));
    return true;
  });
}

/** Returns the first `ENABLED` or fairness condition inside a term that is refused. */
export function mixtureIn(root: Term, run: Runtime): Mixture | undefined {
  let found: Mixture | undefined;
  traverse(root, run, (term) => {
    const { expr } = term;
    if (found !== undefined || (run.analysis.facts(term).traits & Trait.enabled) === 0) return false;
    if (expr.kind === "fairness") found = solvedBy(part(term, { ...expr, kind: "angle" }), run).mixture;
    if (expr.kind === "unary" && expr.operator === "enabled") found = solvedBy(part(term, expr.operand), run).mixture;
    return true;
  });
  return found;
}

export function describeMixture({ own, outer }: Mixture): string {
  const both = `\`${own.name}\` of its instance and \`${outer.name}\` from outside`;
  return `this \`ENABLED\` or fairness condition primes ${both}`;
}
