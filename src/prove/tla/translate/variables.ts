import type { Span } from "../../../base/source.js";
import type { Declaration } from "../../../tla/core.js";
import { blankOf, printType } from "./declarations.js";
import { draft } from "./draft.js";
import type { State } from "./scope.js";
import { type Block, branch, isSafeBlock, printBlock, type Statement } from "./statements.js";
import { mentions } from "./text.js";
import { isSame, join, type Type, widened } from "./types.js";
import type { Value } from "./value.js";
import { opaque, SAFE } from "./values.js";

export const variableId = ({ name }: Declaration): string => draft.global("v", name);

/** The variables, with the types of all that has been stored in them. */
export class Variables {
  /** True to give up a bound as soon as it moves. */
  isWidening = false;
  readonly #types = new Map<Declaration, Type>();

  constructor(readonly all: readonly Declaration[]) {}

  typeOf(variable: Declaration): Type {
    return this.#types.get(variable) ?? [];
  }

  admit(variable: Declaration, { type }: Value): void {
    const old = this.typeOf(variable);
    const joined = join(old, type);
    if (!isSame(old, joined)) this.#types.set(variable, this.isWidening ? widened(old, joined) : joined);
  }

  read(variable: Declaration, prime = ""): Value {
    const place = variableId(variable) + prime;
    return opaque(place, this.typeOf(variable), { ...SAFE, place });
  }

  state(prime = ""): State {
    return new Map(this.all.map((variable) => [variable, this.read(variable, prime)]));
  }

  /** Assigns all at once: no new value reads a variable that has changed. */
  assign(next: State, span: Span): Block {
    let waiting = [...next].flatMap(([variable, value]) => {
      const id = variableId(variable);
      if (value.place === id) return [];
      const whole = () => value.as(this.typeOf(variable));
      const { guard, place, text } =
        value.change?.base === id ? value.change : { guard: "true", place: id, text: whole };
      const block = branch(
        guard,
        span,
        () => [{ kind: "assign", target: place, text: text(), span }],
        () => [],
      );
      return [{ id, whole, block, text: printBlock(block) }];
    });
    const [early, late]: [Statement[], Statement[]] = [[], []];
    while (waiting[0] !== undefined) {
      const unread = waiting.find((a) => waiting.every((b) => a === b || !mentions(b.text, a.id)));
      const taken = unread ?? waiting[0];
      if (unread !== undefined) early.push(...unread.block);
      else {
        const copy = draft.local("new");
        early.push({ kind: "let", target: copy, text: taken.whole(), span });
        late.push({ kind: "assign", target: taken.id, text: copy, span });
      }
      waiting = waiting.filter((each) => each !== taken);
    }
    return [...early, ...late];
  }

  /** Declares them. The leading assignments and choices of `initial` become their initial values. */
  declare(initial: Block): readonly string[] {
    const left = new Map(this.all.map((variable) => [variableId(variable), this.typeOf(variable)]));
    const lines: string[] = [];
    const guards: Statement[] = [];
    const add = (id: string, value: string): void => {
      lines.push(`var ${id}: ${printType(left.get(id) ?? [])} ${value}`);
      left.delete(id);
    };
    let rest = initial;
    for (let [first] = rest; first !== undefined; [first] = rest) {
      if (first.kind === "when") guards.push(first);
      else if (first.kind === "assign") add(first.target, `= ${draft.site(first.text, first.span)}`);
      else {
        const chosen = choiceOf(first);
        if (chosen === undefined) break;
        // A choice from an empty set would hide the error of an earlier guard.
        if (!isSafeBlock(guards) && !draft.declarations.has(chosen.set)) break;
        // After `in`, the range of each candidate is checked, which the prover cannot do for all functions.
        const functions = draft.declarations.get(chosen.set)?.type?.filter(({ kind }) => kind === "function") ?? [];
        if (functions.length === 0) add(chosen.id, `in ${draft.site(chosen.set, first.span)}`);
        else if (printType(functions) === printType(left.get(chosen.id) ?? [])) add(chosen.id, "= any");
        else break;
        rest = [first, ...chosen.rest];
      }
      rest = rest.slice(1);
    }
    for (const [id, type] of left) add(id, `= ${blankOf(type)}`);
    return guards.length + rest.length === 0 ? lines : [...lines, `init ${printBlock([...guards, ...rest])}`];
  }
}

/** Recognises `pick x in set { when p(x)  id := x  … }`. Its rest is `when p(id)  …`. */
function choiceOf(statement: Statement) {
  if (statement.kind !== "pick" || statement.head.binds === undefined) return undefined;
  const { head, body } = statement;
  const at = body.findIndex(({ kind }) => kind !== "when");
  const [store, ...later] = body.slice(at);
  if (store?.kind !== "assign" || store.text !== head.pattern || mentions(printBlock(later), head.pattern))
    return undefined;
  const name = new RegExp(`\\b${head.pattern}\\b`, "g");
  const guards = body
    .slice(0, at)
    .flatMap((each) =>
      each.kind === "when" ? [{ ...each, condition: each.condition.replace(name, store.target) }] : [],
    );
  return { id: store.target, set: head.set, rest: [...guards, ...later] };
}
