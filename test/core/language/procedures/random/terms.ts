import { oneOf, type Random } from "../../../../support/mutations.js";
import type { Binder, Place, Read, Term, Values } from "./program.js";

/* Random expressions. Each has its text and its meaning. */

export function constant<T extends number | boolean>(value: T): Term<T> {
  return { text: String(value), value: () => value };
}

export function place(name: string, key?: Term): Place {
  return { name, key, text: key ? `${name}[${key.text}]` : name, value: (read) => read(name, key?.value(read)) };
}

export function equal(a: Term, b: Term): Term<boolean> {
  return { text: `${a.text} == ${b.text}`, value: (read) => a.value(read) === b.value(read) };
}

export function sum(a: Term, b: Term): Term {
  return { text: `(${a.text} + ${b.text}) mod 3`, value: (read) => (a.value(read) + b.value(read)) % 3 };
}

/** The result can be outside V. */
export function successor(a: Term): Term {
  return { text: `${a.text} + 1`, value: (read) => a.value(read) + 1 };
}

export function plusG(a: Term): Term {
  return { text: `plusG(${a.text})`, value: (read) => (a.value(read) + read("g")) % 3 };
}

export function comparison(random: Random, a: Term, b: Term): Term<boolean> {
  return oneOf<Term<boolean>>(random, [
    equal(a, b),
    { text: `${a.text} != ${b.text}`, value: (read) => a.value(read) !== b.value(read) },
    { text: `${a.text} <= ${b.text}`, value: (read) => a.value(read) <= b.value(read) },
  ]);
}

export function overV(name: string): Term<Values[]> {
  return { text: `${name} in V`, value: () => [0, 1, 2].map((n) => ({ [name]: n })) };
}

/** Returns a binder that gives the name values of the symmetric type `Id`. Only a filter reads the state. */
export function overId(random: Random, name: string, omitted: Term | undefined): Binder {
  const [text, copies] = oneOf<[string, number[]]>(random, [
    [`${name} in Id`, [0]],
    [`(${name}, 1) in {(e, n) for e in Id, n in V}`, [0]],
    [`(${name}, ${name}n) in {(e, n) for e in Id, n in 0..1}`, [0, 1]],
    [`Of(${name}) in Tag`, [0]],
    [`{ id: ${name} } in {{ id: e } for e in Id}`, [0]],
  ]);
  const ids = (read: Read) => [1, 2].filter((id) => read("m", id) !== omitted?.value(read));
  return {
    text: omitted ? `${text} when m[${name}] != ${omitted.text}` : text,
    value: (read) => ids(read).flatMap((id) => copies.map((n) => ({ [name]: id, [`${name}n`]: n }))),
    isUnordered: true,
  };
}

/** Returns `name in S when p`, or a pattern in place of the name. Its value lists the bindings in order. */
export function binder(random: Random, name: string, atom: () => Term, mayBeSequence: boolean): Term<Values[]> {
  const [a, b, c] = [atom(), atom(), atom()];
  const list = (read: Read) => [a.value(read), b.value(read)];
  const setOf = (values: number[]) => [...new Set(values)].sort();
  const pairs = `(${a.text}, 1), (2, ${c.text}), (${b.text}, 1)`;
  const matches = (read: Read) => [a.value(read), ...(c.value(read) === 1 ? [2] : []), b.value(read)];
  const sets: Term<number[]>[] = [
    { text: `${name} in V`, value: () => [0, 1, 2] },
    { text: `${name} in 1..2`, value: () => [1, 2] },
    { text: `${name} in {2, 0}`, value: () => [0, 2] },
    { text: `${name} in ${a.text}..1`, value: (read) => [0, 1].filter((n) => n >= a.value(read)) },
    { text: `${name} in {${a.text}, ${b.text}}`, value: (read) => setOf(list(read)) },
    { text: `(${name}, 1) in {${pairs}}`, value: (read) => setOf(matches(read)) },
  ];
  const sequences: Term<number[]>[] = [
    { text: `${name} in [1, 1, 0]`, value: () => [1, 1, 0] },
    { text: `${name} in [${a.text}, ${b.text}]`, value: list },
    { text: `(${name}, 1) in [${pairs}]`, value: matches },
  ];
  const source = oneOf(random, mayBeSequence ? [...sets, ...sequences] : sets);
  const omitted = random(4) === 0 ? atom() : undefined;
  return {
    text: omitted ? `${source.text} when ${name} != ${omitted.text}` : source.text,
    value: (read) => source.value(read).flatMap((n) => (n === omitted?.value(read) ? [] : [{ [name]: n }])),
  };
}
