import { present } from "../../base/present.js";
import type { Block, Expr, Model, Process, Statement, Variable } from "../ir.js";
import { blocksOf, statementsIn } from "../visit.js";

/*
 * What an induction may assume of the variables that have a `Scope`. A user cannot name all of them in a lemma.
 * `Scope.labels` only proposes the facts. Each is checked here, on all paths of all steps, and dropped if that fails.
 */

export function isTemporary({ scope }: Variable): boolean {
  return scope?.kind === "temporary";
}

/** Returns the slots of the temporaries whose whole scope is inside a block. The block must have no `goto`. */
export function temporariesWithin(block: Block, { variables }: Model): ReadonlySet<number> {
  const blanked = statementsIn(block).flatMap((each) =>
    each.kind === "assign" && each.implicit === "blank" ? each.slot : [],
  );
  return new Set(blanked.filter((slot) => isTemporary(present(variables[slot]))));
}

/** Returns the value outside the scope. It is constant, and the same for all members of a process. */
export function blankIn(slot: number, { initialisations }: Model): Expr {
  const { initial } = present(initialisations.find((each) => each.slot === slot));
  if (initial.kind !== "value") throw new Error("internal error: a variable with a scope has several initial values");
  return initial.value;
}

/** At some labels of its process, a variable is blank, or is not `none`. */
export interface ScopeFact {
  readonly kind: "blank" | "present";
  readonly slot: number;
  readonly process: number;
  readonly labels: readonly number[];
}

const knownFacts = new WeakMap<Model, readonly ScopeFact[]>();

/** Each fact is true initially, and every step preserves it. */
export function scopeFactsOf(model: Model): readonly ScopeFact[] {
  return knownFacts.getOrInsertComputed(model, () => proposeFacts(model).filter((fact) => isInductive(fact, model)));
}

function proposeFacts(model: Model): readonly ScopeFact[] {
  return model.variables.flatMap(({ role, scope }, slot): ScopeFact[] => {
    if (role.kind !== "local" || scope === undefined || scope.kind === "temporary") return [];
    const { process } = role;
    const outside = [...present(model.processes[process]).labels.keys()].filter((at) => !scope.labels.includes(at));
    const blank: ScopeFact = { kind: "blank", slot, process, labels: outside };
    const isOptional = blankIn(slot, model).type.kind === "option";
    return isOptional ? [blank, { ...blank, kind: "present", labels: scope.labels }] : [blank];
  });
}

/** Only the member of a process assigns its own variables and its label. */
function isInductive({ kind, slot, process, labels }: ScopeFact, model: Model): boolean {
  const owner = present(model.processes[process]);
  const depth = owner.parameter === undefined ? 0 : 1;
  let isKept = kind === "blank" || !labels.includes(0);
  // These return whether the variable has the wanted value on all branches that reach the end.
  const afterBlock = (block: Block, before: boolean): boolean => block.reduce(after, before);
  const after = (before: boolean, statement: Statement): boolean => {
    if (statement.kind === "goto") {
      isKept &&= before || !labels.includes(statement.label);
      return true;
    }
    if (statement.kind === "assign" && statement.slot === slot) {
      if (kind === "blank") return statement.implicit === "blank";
      return statement.path.length > depth ? before : statement.value.type.kind !== "option";
    }
    if (statement.kind === "for") {
      const atHead = before && afterBlock(statement.body, true);
      if (!atHead) afterBlock(statement.body, false);
      return atHead;
    }
    const ends = blocksOf(statement).map((block) => afterBlock(block, before));
    return ends.length === 0 ? before : !ends.includes(false);
  };
  for (const [label, { body }] of owner.labels.entries()) afterBlock(body, labels.includes(label));
  return isKept;
}

/** Returns `forall i in Proc: P(i) at {…} => P(i).x == blank`, or the same with `!= none`. */
export function predicateOfFact({ kind, slot, process, labels }: ScopeFact, model: Model): Expr {
  const { parameter, set }: Process = present(model.processes[process]);
  const { type, span } = present(model.variables[slot]);
  const node = { type: { kind: "bool" }, span, site: undefined } as const;
  const key: Expr | undefined = parameter && { kind: "binding", type: parameter.type, span, binding: parameter };
  const target: Expr = { kind: "variable", type, span, slot };
  const left: Expr = key && type.kind === "function" ? { kind: "apply", type: type.value, span, target, key } : target;
  const right: Expr = kind === "blank" ? blankIn(slot, model) : { kind: "literal", type: left.type, span, value: null };
  const body: Expr = {
    kind: "implies",
    ...node,
    left: { kind: "at", ...node, process, instance: key, labels },
    right: { kind: "equal", ...node, negated: kind === "present", left, right },
  };
  if (parameter === undefined) return body;
  const binder = { patterns: [{ kind: "binding", binding: parameter }], set: present(set) } as const;
  return { kind: "quantifier", ...node, quantifier: "forall", binders: [binder], body };
}
