import { present } from "../../../core/base/present.js";
import type { Local } from "../../../speed/wasm/function-builder.js";
import type { Binder } from "../../core.js";
import { part, type Scope, type Term, type TermOf } from "../../evaluate/index.js";
import type { Frame } from "./frame.js";
import { asTuple, failed, halt, itemOf, sizeOf, someItem } from "./runtime/nodes.js";
import {
  all,
  allNamed,
  any,
  assign,
  choice,
  differs,
  drop,
  either,
  inTurn,
  later,
  named,
  not,
  same,
  store,
  type Word,
  when,
} from "./runtime/words.js";
import { elementsOf } from "./sets.js";
import { hasModelValues, isMoved } from "./symmetry.js";

/* Loops over the values of binders. As in TLC, the first binder varies fastest. */

type Names = Binder["names"];
type Body = (scope: Scope) => Word;

function split(tuple: Word, size: number, body: (parts: readonly Word[]) => Word): Word {
  return named(asTuple(tuple), (whole) =>
    body(Array.from({ length: size }, (_, at) => choice(same(sizeOf(whole), size), itemOf(whole, at), failed))),
  );
}

/** Stores the values in new cells for the names. */
export function withValues(scope: Scope, names: Names, values: readonly Word[], frame: Frame, body: Body): Word {
  const cells = names.map(() => frame.unit.procedures.cell());
  const stores = cells.map(({ address }, at) => store(address, present(values[at])));
  const inner = scope.with(names.map((name, at) => [name, { kind: "cell", cell: present(cells[at]) }]));
  return inTurn(...stores, body(inner));
}

export function bind(scope: Scope, { names, isTuple }: Binder, value: Word, frame: Frame, body: Body): Word {
  const bindAll = (values: readonly Word[]): Word => withValues(scope, names, values, frame, body);
  return later(() => (isTuple ? split(value, names.length, bindAll) : bindAll([value])));
}

/** The key of a function with several binders is a tuple. */
export function bindKey({ expr: { binders }, scope }: TermOf<"function">, key: Local, frame: Frame, body: Body): Word {
  const bindAll = (values: readonly Word[]): Word =>
    binders.reduceRight<Body>(
      (inner, binder, at) => (outer) => bind(outer, binder, present(values[at]), frame, inner),
      body,
    )(scope);
  return binders.length === 1 ? bindAll([key]) : split(key, binders.length, bindAll);
}

export function rangeOf({ set }: Binder, term: Term, frame: Frame): Word {
  return set === undefined ? failed : elementsOf(part(term, set), frame);
}

/** Like `someItem`. Under `SYMMETRY`, an element with model values must not hide the failure of a later one. */
export function someElement(set: Local, test: (item: Local) => Word, { context }: Frame): Word {
  if (context.run.watch === undefined) return someItem(set, test);
  return named(0, (isFound) => {
    const isLast = (item: Local): Word =>
      inTurn(when(test(item), assign(isFound, 1)), all([isFound, any([halt.value, not(hasModelValues(set))])]));
    return inTurn(drop(someItem(set, isLast)), isFound);
  });
}

/** True if a case of the binders passes a test. */
export function someCase(binders: readonly Binder[], term: Term, frame: Frame, test: Body): Word {
  const ranges = binders.map((binder) => rangeOf(binder, term, frame));
  return allNamed(ranges, (...sets) =>
    binders.reduce<Body>(
      (inner, binder, at) => (scope) =>
        someElement(present(sets[at]), (item) => bind(scope, binder, item, frame, inner), frame),
      test,
    )(term.scope),
  );
}

/** Runs a statement for each case, until the evaluation halts. */
export function eachCase(binders: readonly Binder[], term: Term, frame: Frame, body: Body): Word {
  return drop(someCase(binders, term, frame, (scope) => inTurn(body(scope), halt.value)));
}

/**
 * Under `SYMMETRY`, it has an event if there are several candidates, and a permutation changes one of them.
 *
 * @param partOf returns all that is used of a candidate. Candidates with the same part count as one.
 */
export function choose(term: TermOf<"choose">, frame: Frame, partOf = (found: Local): Word => found): Word {
  const { binder, body } = term.expr;
  const fits = (item: Local): Word =>
    bind(term.scope, binder, item, frame, (scope) => frame.truth({ expr: body, scope }));
  return allNamed([rangeOf(binder, term, frame), 0, 0, 0], (set, found, areMany, isAnyMoved) => {
    const take = (item: Local): Word => {
      if (frame.context.run.watch === undefined) return inTurn(assign(found, item), 1);
      const compare = inTurn(
        assign(areMany, any([areMany, differs(partOf(item), partOf(found))])),
        assign(isAnyMoved, any([isAnyMoved, isMoved(found), isMoved(item)])),
        when(all([areMany, isAnyMoved]), frame.unit.event),
      );
      return inTurn(either(found, compare, assign(found, item)), 0);
    };
    return inTurn(drop(someItem(set, (item) => all([fits(item), take(item)]))), choice(found, found, failed));
  });
}
