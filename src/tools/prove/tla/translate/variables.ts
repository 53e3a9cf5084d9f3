import type { Span } from "../../../../core/base/source.js";
import type { Declaration } from "../../../../tla/core.js";
import { make, named, site, TRUE } from "./code.js";
import { blankOf, writeType } from "./declarations.js";
import { draft } from "./draft.js";
import { type Block, codesInBlock, type Line, type Start, type Statement, uses } from "./lines.js";
import type { State } from "./scope.js";
import { branch, counted, isSafeBlock } from "./statements.js";
import { isSame, join, type Type, widened } from "./types.js";
import type { Value } from "./value.js";
import { opaque, SAFE } from "./values.js";
import { freeNames, isSameCode, substitute } from "./walk.js";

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

  read(variable: Declaration, isPrimed = false): Value {
    const id = named(variableId(variable));
    const place = isPrimed ? make({ kind: "primed", parts: [id] }) : id;
    return opaque(place, this.typeOf(variable), { ...SAFE, place });
  }

  state(isPrimed = false): State {
    return new Map(this.all.map((variable) => [variable, this.read(variable, isPrimed)]));
  }

  /** Assigns all at once: no new value reads a variable that has changed. */
  assign(next: State, span: Span): Block {
    let waiting = [...next].flatMap(([variable, value]) => {
      const id = named(variableId(variable));
      if (isSameCode(value.place, id)) return [];
      const whole = () => value.as(this.typeOf(variable));
      const { guard, place, code } =
        value.change && isSameCode(value.change.base, id) ? value.change : { guard: TRUE, place: id, code: whole };
      const block = branch(
        guard,
        span,
        () => [{ kind: "assign", target: place, value: code(), span }],
        () => [],
      );
      return [{ name: id, whole, block, reads: codesInBlock(counted(block)).map(freeNames) }];
    });
    const [early, late]: [Statement[], Statement[]] = [[], []];
    while (waiting[0] !== undefined) {
      const unread = waiting.find((a) => waiting.every((b) => a === b || !b.reads.some((ids) => ids.has(a.name.id))));
      const taken = unread ?? waiting[0];
      if (unread !== undefined) early.push(...unread.block);
      else {
        const copy = draft.local("new");
        early.push({ kind: "let", target: copy, value: taken.whole(), span });
        late.push({ kind: "assign", target: taken.name, value: copy, span });
      }
      waiting = waiting.filter((each) => each !== taken);
    }
    return [...early, ...late];
  }

  /** Declares them. The leading assignments and choices of `initial` become their initial values. */
  declare(initial: Block): readonly Line[] {
    const left = new Map(this.all.map((variable) => [variableId(variable), this.typeOf(variable)]));
    const lines: Line[] = [];
    const guards: Statement[] = [];
    const add = (id: string, start: Start): void => {
      lines.push({ kind: "var", id, type: writeType(left.get(id) ?? []), ...start });
      left.delete(id);
    };
    let rest = initial;
    for (let [first] = rest; first !== undefined; [first] = rest) {
      if (first.kind === "when") guards.push(first);
      else if (first.kind === "assign" && first.target.kind === "name")
        add(first.target.id, { is: "=", value: site(first.value, first.span) });
      else {
        const chosen = choiceOf(first);
        if (chosen === undefined) break;
        const declared = chosen.set.kind === "name" ? draft.declarations.get(chosen.set.id) : undefined;
        // A choice from an empty set would hide the error of an earlier guard.
        if (!isSafeBlock(guards) && declared === undefined) break;
        // After `in`, the range of each candidate is checked, which the prover cannot do for all functions.
        const functions = declared?.type?.filter(({ kind }) => kind === "function") ?? [];
        if (functions.length === 0) add(chosen.id, { is: "in", value: site(chosen.set, first.span) });
        else if (isSameCode(writeType(functions), writeType(left.get(chosen.id) ?? []))) add(chosen.id, { is: "any" });
        else break;
        rest = [first, ...chosen.rest];
      }
      rest = rest.slice(1);
    }
    for (const [id, type] of left) add(id, { is: "=", value: blankOf(type) });
    return guards.length + rest.length === 0
      ? lines
      : [...lines, { kind: "init", body: counted([...guards, ...rest]) }];
  }
}

/** Recognises `pick x in set { when p(x)  id := x  … }`. Its rest is `when p(id)  …`. */
function choiceOf(statement: Statement) {
  if (statement.kind !== "pick" || statement.head.binds === undefined) return undefined;
  const { head, body } = statement;
  const { pattern } = head;
  const at = body.findIndex(({ kind }) => kind !== "when");
  const [store, ...later] = body.slice(at);
  if (pattern.kind !== "name" || store?.kind !== "assign" || store.target.kind !== "name") return undefined;
  if (!isSameCode(store.value, pattern) || uses(later, pattern)) return undefined;
  const guards = body
    .slice(0, at)
    .flatMap((each) =>
      each.kind === "when" ? [{ ...each, condition: substitute(each.condition, pattern.id, store.target) }] : [],
    );
  return { id: store.target.id, set: head.set, rest: [...guards, ...later] };
}
