import { present } from "../../../core/base/present.js";
import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import type { Local } from "../../../speed/wasm/function-builder.js";
import type { Cell } from "../../evaluate/context.js";
import { Level, part, type Scope, type Term, type TermOf } from "../../evaluate/index.js";
import { indicesIn } from "../../evaluate/unfold.js";
import { bind, eachCase, rangeOf } from "./binders.js";
import { leadingTests } from "./conjuncts.js";
import type { Frame } from "./frame.js";
import type { MemoryCell } from "./procedures.js";
import { halt, itemOf, sizeOf, smallInteger } from "./runtime/nodes.js";
import {
  all,
  allNamed,
  assign,
  bitAnd,
  bitXor,
  choice,
  instruction,
  inTurn,
  less,
  load,
  minus,
  named,
  not,
  onceInModule,
  plus,
  rare,
  repeatWhile,
  shiftLeft,
  shiftRight,
  store,
  type Word,
  when,
} from "./runtime/words.js";

/*
 * Most cases of `\E m \in messages : m.type = "ack" /\ …` end at their first guards. A *selection* has a bit for each
 * element that passes one. It is kept by the set and by what the guard reads, so all actions with that guard share it,
 * and so do all states with these values. The action runs only for the selected elements, and tests them again.
 *
 * A selection is an integer, with a bit for each element of one block of the set.
 */

const BLOCK = 30;
const MAX_TESTS = 3;

const isOff = onceInModule(() => isSwitchedOff("interned-selections"));
const lowestBitOf = instruction("i32.ctz");

/** Like `eachCase`, for the `\E` of an action that is solved to its end. */
export function eachSelectedCase(term: TermOf<"exists">, frame: Frame, body: (scope: Scope) => Word): Word {
  const { binders } = term.expr;
  const binder = present(binders[0]);
  const { context, unit } = frame;
  const isVarying = binder.set && context.run.analysis.facts(part(term, binder.set)).level === Level.state;
  if (binders.length > 1 || binder.isTuple || !isVarying || isOff(unit.module))
    return eachCase(binders, term, frame, body);
  const testsWith = (cell: Cell): readonly Term[] => {
    const scope = term.scope.with([[present(binder.names[0]), { kind: "cell", cell }]]);
    const tests = leadingTests({ expr: term.expr.body, scope }, context, MAX_TESTS);
    // A later guard meets few elements, so it is worth keeping only if it reads no variable.
    const end = tests.findIndex((test, at) => at > 0 && indicesIn(test, context.run).length > 0);
    return end < 0 ? tests : tests.slice(0, end);
  };
  const { length } = testsWith({ value: 0 });
  if (length === 0) return eachCase(binders, term, frame, body);
  return allNamed([rangeOf(binder, term, frame), 0], (set, first) => {
    const narrow = (selection: Local, at: number): Word => {
      const testWith = ([cell]: readonly Cell[]): Term => present(testsWith(present(cell))[at]);
      const compile = (cells: readonly MemoryCell[]): Word => narrowed(testWith(cells), cells, frame);
      const kept = frame.procedure(testWith, [set, smallInteger(first), selection], compile, "selection");
      // The action itself fails at the right branch.
      const orAll = (rest: Local): Word => choice(halt.value, rare(halt.set(0), blockOf(set, first)), rest);
      return when(less(1, selection), assign(selection, named(kept, orAll)));
    };
    const ofBlock = (selection: Local): Word =>
      inTurn(
        ...Array.from({ length }, (_, at) => narrow(selection, at)),
        eachSelected(selection, (at) => bind(term.scope, binder, itemOf(set, plus(first, at)), frame, body)),
      );
    const hasMore = all([less(first, sizeOf(set)), not(halt.value)]);
    return repeatWhile(hasMore, named(blockOf(set, first), ofBlock), assign(first, plus(first, BLOCK)));
  });
}

/** Selects all elements of the block. */
function blockOf(set: Local, first: Local): Word {
  return named(minus(sizeOf(set), first), (left) => minus(shiftLeft(2, choice(less(left, BLOCK), left, BLOCK)), 1));
}

function eachSelected(selection: Word, body: (at: Local) => Word): Word {
  return named(shiftRight(selection, 1), (bits) =>
    repeatWhile(
      all([bits, not(halt.value)]),
      named(lowestBitOf(bits), body),
      assign(bits, bitAnd(bits, minus(bits, 1))),
    ),
  );
}

/** The first cell has the set, and then each element. */
function narrowed(test: Term, cells: readonly MemoryCell[], frame: Frame): Word {
  const operands = cells.map(({ address }) => load(address));
  frame.unit.procedures.cost += 1;
  return allNamed(operands, (set, first, selection) =>
    inTurn(
      eachSelected(selection, (at) =>
        inTurn(
          store(present(cells[0]).address, itemOf(set, plus(shiftRight(first, 1), at))),
          when(not(frame.truth(test)), assign(selection, bitXor(selection, shiftLeft(2, at)))),
        ),
      ),
      selection,
    ),
  );
}
