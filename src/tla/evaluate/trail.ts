import type { Definition } from "../core.js";
import type { Code, Step } from "./context.js";
import { part, type Term } from "./scope.js";

/*
 * Code for an action can record what the branch in progress has entered: the cases of `\E`, and the definitions that
 * contain the whole step apart from its guards. A trace shows one of these: the last that is one of several disjuncts,
 * outside any conjunction.
 */

/** The values are valid while the entry is in the trail. */
export interface TrailEntry {
  /** Undefined for an `\E`. */
  readonly definition: Definition | undefined;
  readonly isShown: boolean;
  readonly isInHelper?: boolean | undefined;
  readonly values: readonly { readonly name: string; readonly code: Code }[];
}

export interface Nesting {
  /** True if a definition here contains the whole step. */
  readonly isWhole: boolean;
  /** True if a trace would show its name. */
  readonly isShown: boolean;
  readonly isInConjunction: boolean;
  /** True inside a definition that is only a part of the step. */
  readonly isInHelper?: boolean | undefined;
}

export interface Trail extends Nesting {
  /** Outermost first. After an error, those of the branch that has it. */
  readonly entries: TrailEntry[];
}

const PARTIAL: Nesting = { isWhole: false, isShown: false, isInConjunction: true };

/** Returns the nesting of the parts of an action. `isAction` is false for a guard. */
export function nestingIn(term: Term, outer: Nesting, isAction: (term: Term) => boolean): Nesting {
  const { expr } = term;
  const hidden = { ...outer, isShown: false };
  switch (expr.kind) {
    case "or":
      return { ...outer, isShown: !outer.isInConjunction };
    case "and":
      if (expr.items.filter((item) => isAction(part(term, item))).length > 1) return PARTIAL;
      return expr.items.length > 1 ? { ...hidden, isInConjunction: true } : outer;
    case "if":
    case "case":
      return hidden;
    case "binary":
      return expr.operator === "implies" ? hidden : PARTIAL;
    case "forall":
    case "apply":
      return PARTIAL;
    case "call":
      return expr.target.kind === "definition" ? { ...hidden, isInHelper: !outer.isWhole } : outer;
    default:
      return outer;
  }
}

/** The cases of an `\A` share the cells of an `\E` inside it. */
function kept({ name, code }: TrailEntry["values"][number]): TrailEntry["values"][number] {
  const value = code();
  return { name, code: () => value };
}

/** Returns the names of a definition's parameters. One of an instance may repeat: the second `n` is then `n2`. */
export function parameterNames({ parameters }: Definition): readonly string[] {
  return parameters.map(({ name }, at) => {
    const count = parameters.slice(0, at + 1).filter((each) => each.name === name).length;
    return count === 1 ? name : name + count;
  });
}

export function recorded({ entries }: Trail, entry: TrailEntry, code: Step): Step {
  return () => {
    entries.push(entry.definition === undefined ? { ...entry, values: entry.values.map(kept) } : entry);
    const goesOn = code();
    entries.pop();
    return goesOn;
  };
}
