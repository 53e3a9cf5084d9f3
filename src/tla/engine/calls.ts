import { type Call, type CallBranch, type Calls, keepingLast, type Signature } from "../../engine/calls.js";
import type { Engine } from "../../engine/engine.js";
import type { NamedValue } from "../../engine/result.js";
import type { Datum } from "../../values/datum.js";
import { cached, present } from "../../values/value.js";
import type { Evaluator, Term } from "../evaluate/index.js";
import { Heap, toDatum } from "../values/index.js";
import { type NamedAction, named } from "./actions.js";
import { datumOf, namedValues } from "./explain/parts.js";
import type { StepDescriber } from "./explain/steps.js";
import { Machine } from "./machine.js";
import { hashValues, haveSameValues, load, type State } from "./state.js";
import { type Ending, endingsOf } from "./system.js";
import { calledDefinition, isConstant, partOf } from "./terms.js";

/** A heap never frees a value. Beyond this size, the states move to a new one. */
const MAX_HEAP_BYTES = 24 << 20;

/** An instance of an action. */
interface Source {
  readonly index: number;
  readonly signatures: readonly (readonly Signature[])[];
  /** The calls that all its branches have. */
  readonly calls: readonly Call[];
  /** True if they have no others. */
  readonly isPlain: boolean;
}

export function callsOf(machine: Machine, steps: StepDescriber, engineOn: (other: Machine) => Engine<State>) {
  const { evaluator, instances, heap, spec } = machine;
  const sources = instances.map((action, index): Source => {
    const signatures = namesBelow(evaluator, action);
    const chain = chainOf(action);
    const isFixed = chain.every((each) => each.arguments.every((term) => isConstant(evaluator, term)));
    const calls = isFixed ? chain.map((each) => callOf(evaluator, each)) : [];
    return { index, signatures, calls, isPlain: signatures.every(({ length }) => length === calls.length) };
  });
  const byName = new Map<string, readonly Source[]>();
  const sourcesOf = (name: string) =>
    sources.filter(({ signatures }) => signatures.flat().some((s) => s.name === name));

  const branchesOf = (state: State, { index, calls, isPlain }: Source, endings: readonly Ending[]) => {
    let actions: readonly NamedAction[] | undefined;
    return endings.map(({ next, fault }, at): CallBranch<State> => {
      const chain = (): readonly NamedAction[] => {
        actions ??= steps.actionsOf(state, index, endings);
        load(machine, state, next);
        return chainOf(present(actions[at]));
      };
      let own = isPlain ? calls : undefined;
      return {
        // A state that kept its predecessor would keep a whole log in memory.
        next: next && { values: next.values, level: next.level, identity: next.identity },
        fault,
        get calls() {
          own ??= chain().map((each) => callOf(evaluator, each));
          return own;
        },
        choices: () =>
          chain().flatMap((each) => [...namedValues(evaluator, each.bindings), ...callOf(evaluator, each).args]),
        describe: () => present(steps.describeEndings(state, index, endings)[at]).step,
      };
    });
  };

  const convert = keepingLast((value: number) => toDatum(heap, value));
  let renewAt: number | undefined;
  const calls: Calls<State> = {
    signatures: [...new Map(sources.flatMap((each) => each.signatures.map((s) => [JSON.stringify(s), s]))).values()],
    branches: (state, wanted) =>
      (wanted === undefined ? sources : cached(byName, wanted.name, sourcesOf)).flatMap((source) => {
        const args = source.calls.find(({ name }) => name === wanted?.name)?.args ?? [];
        if (args.some(({ name, value }) => differs(value, wanted?.scalars.get(name)))) return [];
        return branchesOf(state, source, endingsOf(machine, state, Number.POSITIVE_INFINITY, source.index));
      }),
    value: (state, slot) => convert(present(state.values[slot]), slot),
    hash: ({ values }) => hashValues(values),
    equals: (one, other) =>
      one.identity?.dropped === other.identity?.dropped && haveSameValues(one.values, other.values),
    renew(states) {
      renewAt ??= MAX_HEAP_BYTES + 2 * heap.bytes;
      if (heap.bytes < renewAt) return undefined;
      const other = new Machine(spec, Heap.create(spec.order), machine.options);
      other.effects.onPrint = machine.effects.onPrint;
      const engine = engineOn(other);
      const move = ({ values, level }: State) => ({ ...engine.stateOf(Array.from(values, convert)), level });
      return { engine, states: states.map(move) };
    },
  };
  return calls;
}

function differs(value: Datum, scalar: number | string | undefined): boolean {
  if (scalar === undefined) return false;
  if (typeof value !== "object" || value === null) return value !== scalar;
  return ("string" in value ? value.string : "variant" in value ? value.variant : undefined) !== scalar;
}

/** Returns the action and the definitions around it, innermost first. */
function chainOf(action: NamedAction): readonly NamedAction[] {
  const { outer } = action;
  const isEmpty = outer === undefined || (outer.definition === undefined && outer.bindings.length === 0);
  return isEmpty ? [action] : [action, ...chainOf(outer)];
}

/** Returns the parameters whose arguments are values, in the order of `NamedAction.arguments`. */
function parametersOf({ definition, call }: NamedAction): readonly string[] {
  return (definition?.parameters ?? []).filter((_, at) => call?.args[at]?.kind !== "lambda").map(({ name }) => name);
}

/** Evaluates the arguments on the step that is loaded. */
function callOf(evaluator: Evaluator, action: NamedAction): Call {
  const args = parametersOf(action).flatMap((name, at): readonly NamedValue[] => {
    const value = datumOf(evaluator, present(action.arguments[at]));
    return value === undefined ? [] : [{ name, value }];
  });
  return { name: action.name, args };
}

/** Finds in the text the names that a `Walk` can give to the branches of an instance. */
function namesBelow(evaluator: Evaluator, instance: NamedAction): readonly (readonly Signature[])[] {
  const leaves = new Map<NamedAction, Set<string>>();
  const [open, done] = [new Set<unknown>(), new Map<NamedAction, Set<unknown>>()];
  const visit = (term: Term, action: NamedAction, bound: readonly string[], mayRename: boolean, isInAnd: boolean) => {
    const { expr } = term;
    const each = (parts: readonly (Term["expr"] | undefined)[], rename: boolean, inAnd = isInAnd, names = bound) => {
      for (const part of parts) if (part !== undefined) visit(partOf(term, part), action, names, rename, inAnd);
    };
    if (expr.kind === "or") return each(expr.items, !isInAnd);
    if (expr.kind === "and")
      return each(expr.items, mayRename && expr.items.length < 2, isInAnd || expr.items.length > 1);
    if (expr.kind === "if") return each([expr.then, expr.else], false);
    if (expr.kind === "case") return each([...expr.arms.map(({ value }) => value), expr.other], false);
    if (expr.kind === "box" || expr.kind === "angle") return each([expr.action], mayRename);
    if (expr.kind === "forall") return each([expr.body], false);
    if (expr.kind === "binary" && expr.operator === "implies") return each([expr.right], false);
    if (expr.kind === "exists") {
      const names = expr.binders.flatMap((binder) => binder.names.map(({ name }) => name));
      return each([expr.body], mayRename, isInAnd, [...bound, ...names]);
    }
    const definition = calledDefinition(term);
    // Within a conjunction nothing is renamed, so one visit of each call finds all names.
    const entered = isInAnd ? cached(done, action, () => new Set()) : open;
    const inner = entered.has(expr) ? undefined : evaluator.unfold(term);
    if (inner === undefined || inner.expr.kind === "native") {
      const names = cached(leaves, action, () => new Set<string>());
      for (const name of bound) names.add(name);
      return;
    }
    const isRenamed = mayRename && definition !== undefined;
    entered.add(expr);
    visit(inner, isRenamed ? named({ ...action, term }) : action, bound, mayRename && !isRenamed, isInAnd);
    if (!isInAnd) open.delete(expr);
  };
  visit(instance.term, instance, [], instance.path.length <= 1, false);
  return [...leaves].map(([leaf, bound]) => {
    const chain = chainOf(leaf);
    const all = [
      ...bound,
      ...chain.flatMap((each) => [...each.bindings.map(({ name }) => name), ...parametersOf(each)]),
    ];
    return chain.map((each) => {
      const own = parametersOf(each);
      const choices = [...new Set(all)].filter((name) => !own.includes(name));
      return { name: each.name, parameters: own.map((name) => ({ name })), choices: choices.map((name) => ({ name })) };
    });
  });
}
