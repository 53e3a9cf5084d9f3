import type { Declaration } from "../../core.js";
import { childTermsOf } from "../../evaluate/children.js";
import { is, type Term, variableOf } from "../../evaluate/index.js";
import { operatorOf } from "../../evaluate/membership/origins.js";
import { isRecursiveCall } from "../../evaluate/unfold.js";
import { brief, kindOf, textOf } from "../../values/index.js";
import type { Machine } from "../machine.js";
import { ANY_KEY, hasDomain, type Key, leastAt, mostAt, type Part } from "./parts.js";
import { constantOf, type Path, pathOf } from "./paths.js";

/** A use of something that a view hides. */
export interface HiddenUse {
  readonly variable: Declaration;
  /** The variable, or its hidden part: `box.cause`, `log[…].at`. */
  readonly name: string;
}

/** After this many terms, each use of a partly kept variable counts as hidden. */
const MAX_TERMS = 200_000;

/** Tells the terms that use only what a view keeps from the others. */
export class HiddenParts {
  /** The variables of which anything is hidden. */
  readonly variables: readonly Declaration[];
  #terms = 0;

  /** @param kept a variable that it lacks is kept whole */
  constructor(
    private readonly machine: Machine,
    private readonly kept: ReadonlyMap<Declaration, Part>,
  ) {
    this.variables = [...kept.keys()].filter((variable) => kept.get(variable) !== "all");
  }

  static ofVariables(machine: Machine, hidden: readonly Declaration[]): HiddenParts {
    return new HiddenParts(machine, new Map(hidden.map((variable) => [variable, "none"])));
  }

  isPartlyKept(variable: Declaration): boolean {
    return typeof this.kept.get(variable) === "object";
  }

  /** Returns what two states with the same view share at a path, for certain. */
  leastAt(path: Path): Part {
    return this.#keysOf(path).reduce(leastAt, this.kept.get(path.variable) ?? "all");
  }

  /** Returns what they may have to share there. */
  mostAt(path: Path): Part {
    return this.#keysOf(path).reduce(mostAt, this.kept.get(path.variable) ?? "all");
  }

  #keysOf({ keys }: Path): readonly Key[] {
    return keys.map((key) => constantOf(key, this.machine));
  }

  useIn(term: Term): HiddenUse | undefined {
    const used = this.machine.evaluator.uses(term);
    for (const variable of this.variables.filter((each) => used.has(each))) {
      const name = this.isPartlyKept(variable) ? this.#partIn(term, variable) : variable.name;
      if (name !== undefined) return { variable, name };
    }
    return undefined;
  }

  /** True for a recursive call that uses a partly kept variable. A traversal would see only its first arguments. */
  isOpaque(term: Term): boolean {
    const { evaluator } = this.machine;
    if (!isRecursiveCall(term, evaluator.plainContext().run)) return false;
    return this.variables.some((each) => this.isPartlyKept(each) && evaluator.uses(term).has(each));
  }

  #partIn(root: Term, variable: Declaration): string | undefined {
    const { evaluator } = this.machine;
    let found: string | undefined;
    evaluator.traverse(root, (term, mayEnter) => {
      if (found !== undefined || !evaluator.uses(term).has(variable)) return false;
      const whole = domainOperandOf(term);
      const isPath = whole !== undefined || is(term, "apply") || variableOf(term.expr) !== undefined;
      const path = isPath ? pathOf(whole ?? term, evaluator) : undefined;
      if (!mayEnter || ++this.#terms > MAX_TERMS || this.isOpaque(term)) found = variable.name;
      if (found !== undefined || path?.variable !== variable) return true;
      const kept = this.leastAt(path);
      if (whole === undefined ? kept !== "all" : !hasDomain(kept)) found = this.#nameOf(path);
      for (const key of path.keys) found ??= this.#partIn(key, variable);
      return false;
    });
    return found;
  }

  /** Follows a path, and then any hidden entry, up to what is hidden as a whole. */
  #nameOf(path: Path): string {
    const keys = [...this.#keysOf(path)];
    let name = path.variable.name;
    for (let kept = this.kept.get(path.variable); typeof kept === "object";) {
      const hidden = kept.entries.entries().find(([, each]) => each !== "all")?.[0];
      if (keys.length === 0 && hidden === undefined && typeof kept.others !== "object") break;
      const key = keys.length > 0 ? keys.shift() : typeof kept.others === "object" ? ANY_KEY : hidden;
      name += this.#selectorOf(key);
      kept = leastAt(kept, key);
    }
    return name;
  }

  #selectorOf(key: Key): string {
    const { heap } = this.machine;
    if (key === ANY_KEY) return "[…]";
    const text = kindOf(heap, key) === "string" ? textOf(heap, key) : "";
    return /^[a-z]\w*$/i.test(text) ? `.${text}` : `[${brief(heap, key)}]`;
  }
}

/** Returns the `f` of `DOMAIN f` or `Len(f)`. */
function domainOperandOf(term: Term): Term | undefined {
  return ["domain", "Len"].includes(operatorOf(term.expr)) ? childTermsOf(term)[0] : undefined;
}
