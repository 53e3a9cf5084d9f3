import type { Channel, Type } from "../../../core/model/ir.js";
import { add, and, eq, ite, le, sum, type Term } from "../terms/term.js";
import { equal } from "./compare.js";
import { functionOn } from "./functions.js";
import { guardedCells, isSorted, positionsOf, sequenceOf } from "./sequences.js";
import { everyElement, filter, image, setOf, union } from "./sets.js";
import type { Spec } from "./spec.js";
import type { SymbolicBag, SymbolicSet, SymbolicValue } from "./values.js";
import { asKind, asOption, asTerm, isBag, isSequence, NONE } from "./values.js";

/*
 * An unordered mailbox of any size, as the number of copies of each message. It stands for the sorted sequence that the
 * interpreter has. An operation without a case for bags asks `asKind` for a sequence, which refuses.
 */

export function bagType(of: Type): Type {
  const type = { kind: "seq", of, max: undefined, isBag: true } as const;
  return type;
}

export function isBagType(type: Type): boolean {
  return "isBag" in type;
}

/** `messages`: all values of their type. */
export function bagOn(messages: SymbolicSet, copies: (message: SymbolicValue) => Term): SymbolicBag {
  return { kind: "bag", counts: functionOn(messages, copies) };
}

export function emptyMailbox({ slot, message }: Channel, spec: Spec): SymbolicValue {
  return spec.holdsBags(slot) ? bagOn(spec.universe.domainOf(message), () => 0) : sequenceOf([]);
}

/** The result is arbitrary for a value outside the type of the messages. */
export function copiesOf(message: SymbolicValue, { counts }: SymbolicBag): Term {
  return asTerm(asOption(counts.at(message)).content ?? 0);
}

export function withCopies(bag: SymbolicBag, message: SymbolicValue, more: Term): SymbolicBag {
  return bagOn(bag.counts.keys, (other) => add(copiesOf(other, bag), ite(equal(other, message), more, 0)));
}

/** Returns the distinct elements of a bag or a sequence. */
export function messagesIn(mailbox: SymbolicValue): SymbolicSet {
  if (isSequence(mailbox) && mailbox.kind === "list")
    return image(positionsOf(mailbox), (at) => mailbox.at(asTerm(at)) ?? NONE);
  if (!isBag(mailbox)) return setOf(guardedCells(asKind(mailbox, "sequence")));
  return filter(mailbox.counts.keys, (message) => le(1, copiesOf(message, mailbox)));
}

/** Counts any value in a bag or a sequence. */
export function occurrencesOf(value: SymbolicValue, mailbox: SymbolicValue): Term {
  if (isBag(mailbox)) return ite(mailbox.counts.keys.has(value), copiesOf(value, mailbox), 0);
  return sum(
    guardedCells(asKind(mailbox, "sequence")).map((cell) => ite(and(cell.guard, equal(cell.value, value)), 1, 0)),
  );
}

export function equalsBag(bag: SymbolicBag, other: SymbolicValue): Term {
  const isAsFrequent = (message: SymbolicValue) => eq(occurrencesOf(message, bag), occurrencesOf(message, other));
  return and(
    isBag(other) || isSorted(asKind(other, "sequence")),
    everyElement(union(messagesIn(bag), messagesIn(other)), isAsFrequent),
  );
}
