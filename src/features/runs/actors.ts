import type { Signature } from "../../core/contracts/calls.js";
import { type Datum, isSame } from "../../core/contracts/datum.js";
import { catchFault } from "../../core/contracts/transition-system.js";
import { forEachChoice } from "../../core/interpreter/semantics/binders.js";
import { Frame } from "../../core/interpreter/semantics/frame.js";
import { readsState } from "../../core/model/analysis/levels.js";
import {
  type Binder,
  type Block,
  type Expr,
  type Label,
  type Model,
  type Type,
  typeName,
} from "../../core/model/ir.js";
import type { Program } from "../../core/model/program/program.js";
import { memberBinders } from "../../core/model/steps.js";
import { fromDatum, toDatum } from "../../core/model/values/datum.js";
import { hasType } from "../../core/model/values/domain.js";
import { hasPart, namesOfBinders } from "../../core/model/visit.js";
import { writtenMessageOf } from "../shared/delayed-messages.js";

/* What the steps of a run can name. A line that names more could never fit, and a `refused` of it would say nothing. */

/** An action, a process, or the loss from a channel. */
export interface Actor {
  readonly name: string;
  readonly binders: readonly Binder[];
  readonly labels: readonly Label[];
  readonly signatures: readonly Signature[];
  /** Of an action. */
  readonly body?: Block;
  /** Of a channel. */
  readonly key?: Type | undefined;
  readonly message?: Type;
}

/** The values that a line gives. Undefined stands for any. */
export interface Given {
  readonly arguments: readonly (Datum | undefined)[];
  readonly lost: Datum | undefined;
  readonly choices: readonly { readonly name: string; readonly value: Datum | undefined }[];
}

export function actorsOf({ actions, processes, channels }: Model, all: readonly Signature[]): readonly Actor[] {
  const actor = (name: string, binders: readonly Binder[] = [], labels: readonly Label[] = []): Actor => {
    const signatures = all.filter((each) => each.name === name || (labels.length > 0 && each.name === `${name}.crash`));
    return { name, binders, labels, signatures };
  };
  return [
    ...actions.map(({ name, parameters, body }) => ({ ...actor(name, parameters), body })),
    ...processes.map((process) => actor(process.name, memberBinders(process), process.labels)),
    ...channels
      .filter(({ lossy }) => lossy)
      .map((each) => ({ ...actor(`lose ${each.name}`), key: each.key, message: writtenMessageOf(each) })),
  ];
}

/** Returns why no state has a step with these values; undefined if one may. */
export function findImpossible(actor: Actor, given: Given, program: Program): string | undefined {
  const { name, binders, key, message, signatures } = actor;
  const elementOf = ({ type }: Expr): Type => (type.kind === "set" ? type.of : type);
  const keys = key?.kind === "tuple" && given.arguments.length > 1 ? key.items : [key];
  const types = key ? keys : binders.flatMap(({ patterns, set }) => patterns.map(() => elementOf(set)));
  const choices = signatures.flatMap((each) => each.choices);
  const argumentName = (at: number): string =>
    key === undefined ? `argument ${at + 1}` : keys.length > 1 ? `part ${at + 1} of the key` : "the key";
  const typed = [
    ...given.arguments.map((value, at) => ({ what: argumentName(at), value, of: [types[at]] })),
    { what: "the message", value: given.lost, of: [message] },
    ...given.choices.map(({ name, value }) => {
      const of = choices.filter((each) => each.name === name).map(({ type }) => type);
      return { what: `\`${name}\``, value, of };
    }),
  ];
  for (const { what, value, of } of typed) {
    const known = of.filter((type) => type !== undefined);
    if (value === undefined || known[0] === undefined || known.some((type) => isOfType(value, type))) continue;
    return `${what} of \`${name}\` is always of the type \`${typeName(known[0])}\``;
  }
  return mayHaveArguments(binders, given.arguments, program) ? undefined : `\`${name}\` never has these arguments`;
}

export function isOfType(datum: Datum, type: Type): boolean {
  // A parameter is not stored, so it can be any number.
  if (type.kind === "int") return typeof datum === "number";
  if (type.kind === "bool") return typeof datum === "boolean";
  try {
    const value = fromDatum(datum, type);
    return (
      hasType(value, type) && isSame(toDatum(value), datum) && (type.kind !== "symmetric" || typeof datum === "object")
    );
  } catch {
    // The conversion throws for a value of another kind.
    return false;
  }
}

/** With more instances of an action than this, any arguments of the right types count as possible. */
const MAX_INSTANCES = 100_000;

/** Looks for the arguments among the values of those parameters whose sets do not depend on the state. */
export function mayHaveArguments(binders: readonly Binder[], given: Given["arguments"], program: Program): boolean {
  const { model } = program;
  const [constant, changing]: [Binder[], Binder[]] = [[], []];
  const wanted: (Datum | undefined)[] = [];
  const isChanging = (expr: Expr): boolean => {
    const numbers = namesOfBinders(changing).map(({ number }) => number);
    const isBound = (part: Expr): boolean => part.kind === "binding" && numbers.includes(part.binding.number);
    return readsState(expr, model) || hasPart(expr, [], isBound);
  };
  const widened = (set: Expr): Expr => (set.kind === "filter" && isChanging(set) ? widened(set.binder.set) : set);
  let at = 0;
  for (const { patterns, set } of binders) {
    const binder = { patterns, set: widened(set) };
    const values = patterns.map(() => given[at++]);
    if (isChanging(binder.set)) changing.push(binder);
    else {
      constant.push(binder);
      wanted.push(...values);
    }
  }
  if (wanted.every((value) => value === undefined)) return true;
  let left = MAX_INSTANCES;
  const isAbsent = () =>
    forEachChoice(
      constant,
      new Frame(program),
      (values) =>
        left-- > 0 &&
        values.some((value, index) => wanted[index] !== undefined && !isSame(toDatum(value), wanted[index])),
    );
  return !catchFault(isAbsent, () => false);
}
