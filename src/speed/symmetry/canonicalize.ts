import { List } from "immutable";
import { hasSortedMailboxes } from "../../core/base/channel-order.js";
import { present } from "../../core/base/present.js";
import type { Permutation } from "../../core/contracts/permutations.js";
import { State } from "../../core/interpreter/semantics/frame.js";
import { componentsOf, type Type } from "../../core/model/ir.js";
import type { Program } from "../../core/model/program/program.js";
import { kindOf } from "../../core/model/values/infer-bounds.js";
import { permute } from "../../core/model/values/permute.js";
import {
  asProduct,
  asSet,
  compare,
  compareAll,
  entriesOf,
  FunctionValue,
  same,
  type Value,
} from "../../core/model/values/value.js";
import { canonicalOrder, firstMembersOf, signaturesOf } from "./labelling.js";
import {
  factorial,
  type Mark,
  needsLabelling,
  type StateSymmetry,
  type SymmetricType,
  sketchOf,
  sketchType,
} from "./orbits.js";

/** Returns the representative of a state's orbit: see symmetry/orbits.ts. */
export function representative(state: State, symmetry: StateSymmetry, program: Program): State {
  return permuteState(state, toRepresentative(state, symmetry, program), symmetry.slots, program);
}

/** Returns a permutation that maps a state to its representative, the same one as compiled code. */
export function toRepresentative(state: State, symmetry: StateSymmetry, program: Program): Permutation {
  const orders = symmetry.types.map((type, index) => orderOf(state, type, present(symmetry.marks[index]), program));
  if (symmetry.undetermined.length === 0 || orders.every(({ tied }) => tied.length === 0)) {
    return permutationOf(symmetry, orders);
  }
  const count = orders.flatMap(({ tied }) => tied).reduce((product, { from, to }) => product * factorial(to - from), 1);
  if (needsLabelling(symmetry) || count > (symmetry.labellingLimit ?? Infinity))
    return permutationByLabelling(state, orders, symmetry, program);
  let least: { readonly values: readonly Value[]; readonly by: Permutation } | undefined;
  eachTieOrder(orders, (candidate) => {
    const by = permutationOf(symmetry, candidate);
    const values = symmetry.undetermined.map((slot) => permuteSlot(state, slot, by, program));
    if (least === undefined || compareAll(values, least.values) < 0) least = { values, by };
  });
  return present(least).by;
}

function permutationByLabelling(
  state: State,
  orders: readonly Order[],
  symmetry: StateSymmetry,
  program: Program,
): Permutation {
  const firstMembers = [...firstMembersOf(symmetry).values()];
  const cells = orders.flatMap(({ members, tied }, type) => {
    const numbers = members.map((member) => present(firstMembers[type]) + member);
    const starts = [...members.keys()].filter((at) => !tied.some(({ from, to }) => from < at && at < to));
    return starts.map((start, at) => numbers.slice(start, starts[at + 1]));
  });
  const permutationFor = (order: Int32Array): Permutation =>
    permutationOf(
      symmetry,
      firstMembers.map((first, type) => ({
        members: Array.from(order.subarray(first, firstMembers[type + 1]), (member) => member - first),
      })),
    );
  const order = canonicalOrder<readonly Value[]>(cells, {
    signatures: (of) => signaturesOf(state.values, of, symmetry, program.model),
    permuted: (candidate) => {
      const by = permutationFor(candidate);
      return symmetry.undetermined.map((slot) => permuteSlot(state, slot, by, program));
    },
    compare: compareAll,
  });
  return permutationFor(order);
}

/** The members of a type in the order of their marks, and the ranges of positions with equal marks. */
interface Order {
  readonly members: readonly number[];
  readonly tied: readonly { readonly from: number; readonly to: number }[];
}

function orderOf(state: State, { size }: SymmetricType, marks: readonly Mark[], program: Program): Order {
  const marksByMember = Array.from({ length: size }, (_, member) =>
    marks.map((mark) => markOf(state, mark, member, program)),
  );
  const compareMembers = (left: number, right: number): number =>
    compareAll(present(marksByMember[left]), present(marksByMember[right]));
  const members = marksByMember
    .map((_, member) => member)
    .sort((left, right) => compareMembers(left, right) || left - right);
  const tied: { from: number; to: number }[] = [];
  for (let from = 0; from < size;) {
    let to = from + 1;
    while (to < size && compareMembers(present(members[from]), present(members[to])) === 0) to += 1;
    if (to - from > 1) tied.push({ from, to });
    from = to;
  }
  return { members, tied };
}

function markOf({ values }: State, { slot, kind, of }: Mark, member: number, { model }: Program): number {
  const value = present(values[slot]);
  const wanted = present(of[member]);
  switch (kind) {
    case "is":
      return wanted.some((each) => same(value, each)) ? 1 : 0;
    case "member": {
      const set = asSet(value);
      return wanted.filter((each) => set.has(each)).length;
    }
    case "key": {
      const type = sketchType(present(model.variables[slot]));
      const table = entriesOf(value);
      return wanted.reduce<number>((sum, key) => sum + sketchAt(table.get(key), type), 0);
    }
    case "field": {
      const [field] = componentsOf(kindOf(present(model.variables[slot]).type, "function").value);
      const record = present(entriesOf(value).get(present(wanted[0])));
      return sketchOf(asProduct(record).items[0] ?? null, present(field));
    }
  }
}

/** Returns 0 for a value that is not a member of the process. */
function sketchAt(value: Value | undefined, type: Type): number {
  return value === undefined || type.kind !== "function" ? 0 : sketchOf(value, type.value);
}

function eachTieOrder(orders: readonly Order[], visit: (orders: readonly Order[]) => void): void {
  const [first, ...others] = orders;
  if (first === undefined) visit([]);
  else {
    eachTieOrder(others, (rest) => {
      for (const members of tieOrders(first.members, first.tied)) visit([{ members, tied: first.tied }, ...rest]);
    });
  }
}

function* tieOrders(members: readonly number[], tied: Order["tied"]): Generator<readonly number[]> {
  const [run, others] = [tied.at(-1), tied.slice(0, -1)];
  if (run === undefined) yield members;
  else {
    for (const inner of ordersOf(members.slice(run.from, run.to))) {
      yield* tieOrders([...members.slice(0, run.from), ...inner, ...members.slice(run.to)], others);
    }
  }
}

function* ordersOf(members: readonly number[]): Generator<readonly number[]> {
  if (members.length === 0) yield [];
  for (const [at, member] of members.entries()) {
    for (const rest of ordersOf(members.toSpliced(at, 1))) yield [member, ...rest];
  }
}

function permutationOf({ types }: StateSymmetry, orders: readonly Pick<Order, "members">[]): Permutation {
  return new Map(
    types.map(({ name }, index) => {
      const to: number[] = [];
      present(orders[index]).members.forEach((member, position) => {
        to[member] = position;
      });
      return [name, to];
    }),
  );
}

export function permuteState(state: State, by: Permutation, slots: readonly number[], program: Program): State {
  if ([...by.values()].every((to) => to.every((position, member) => position === member))) return state;
  const values = [...state.values];
  for (const slot of slots) values[slot] = permuteSlot(state, slot, by, program);
  return new State(values, state);
}

/** Permutes the members in a variable's value. Mailboxes of channels that are not `fifo` are sorted again. */
function permuteSlot({ values }: State, slot: number, by: Permutation, { model }: Program): Value {
  const { type } = present(model.variables[slot]);
  const value = permute(present(values[slot]), type, by);
  if (!hasSortedMailboxes(slot, model)) return value;
  if (List.isList(value)) return value.sort(compare);
  return new FunctionValue(entriesOf(value).map((mailbox) => (List.isList(mailbox) ? mailbox.sort(compare) : mailbox)));
}
