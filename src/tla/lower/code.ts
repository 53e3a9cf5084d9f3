import { present } from "../../core/base/present.js";
import { Unsupported } from "../../core/contracts/language/unsupported.js";
import type { Action, Claim, Expr, Model } from "../../core/model/ir.js";
import type { Program } from "../../core/model/program/program.js";
import type { EmitTarget, StateStorage } from "../../speed/abi/abi.js";
import type { HostedCode } from "../../speed/abi/hosted.js";
import type { FunctionContext } from "../../speed/compiler/context/function-context.js";
import type { ModuleContext } from "../../speed/compiler/context/module-context.js";
import { type Layout, layoutOf } from "../../speed/compiler/layout/state-layout.js";
import { type Branch, endBranch, onCopy } from "../../speed/compiler/steps/branches.js";
import { writeStatements } from "../../speed/compiler/steps/statements.js";
import type { Callee } from "../../speed/wasm/function-builder.js";
import { armsAround } from "../engine/actions.js";
import type { Machine } from "../engine/machine.js";
import { armOf } from "../engine/vacuity/probes.js";
import type { Premise } from "../engine/vacuity/requirements.js";
import type { Term } from "../evaluate/index.js";
import type { Table } from "./actions/loops.js";
import { blockOf } from "./actions/statements.js";
import type { UnrolledSpec } from "./actions/unrolled.js";
import { contextOf } from "./expand.js";
import { encodeStates, storageOfValues, writeInitial } from "./initial.js";
import type { Word } from "./interned/runtime/words.js";
import type { LoweredProbe } from "./probes.js";
import type { Cell, Place } from "./shapes/places.js";
import { ALWAYS, ifElse, literal, NEVER, type Node, typeOf, Writer } from "./terms/index.js";
import type { Attempt } from "./values/run.js";

/** A spec as a typed program. Its variables are the cells, and its actions are `Machine.instances`. */
export interface TypedSpec {
  readonly machine: Machine;
  readonly program: Program;
  readonly layout: Layout;
  /** True if the first 64 bits of a packed state identify it. */
  readonly isKeyed?: boolean;
  readonly probes: readonly LoweredProbe[];
  /** True if a step that changes no cell can neither violate a claim nor meet a probe. */
  readonly maySkipStuttering: boolean;
  /** Lowers a conjunction about a state or a step. Its failure is an error. */
  predicate(terms: readonly Term[]): Expr;
}

/** What unrolled and interned code have in common. */
export interface LoweredCode extends TypedSpec {
  /** The number of expressions in each action. */
  readonly sizes: readonly number[];
  /** False if the predicates do not show what they read. */
  readonly hasFootprints: boolean;
  /** See `LoweringLimits`. */
  readonly isDrawn?: boolean;
  /** True if `writeInitial` compiles `Init`. It then needs a module of its own. */
  readonly solvesInit?: boolean;
  /** Like `predicate`, for terms that differ only in the values of their bound names. They share their code. */
  sharedPredicate?(term: Term): Expr;
  /** See `MayBeHosted`. */
  readonly mayAsk?: boolean;
  contextOf(target: EmitTarget, isForInit?: boolean): ModuleContext;
  /** Returns `EmittedCode.hosted`, once the module is written. */
  hostedOf?(context: ModuleContext): HostedCode | undefined;
  /** Writes the branches of one of `Machine.instances`. The expanded state is in the first frame. */
  writeInstance(instance: number, f: FunctionContext, branch: Branch): void;
  /** Statements for the start and the end of an expansion. The second is asked for after all instances are written. */
  beforeInstances?(context: ModuleContext): Word;
  afterInstances?(context: ModuleContext): Word;
  /** `initial()` emits the initial states. */
  writeInitial(context: ModuleContext, representative: Callee | undefined): Callee;
  storage(): StateStorage;
}

export interface UnrolledCode extends LoweredCode {
  readonly cells: readonly Cell[];
  /** By variable. */
  readonly places: readonly Place[];
}

/** The parts of a typed program that depend on the kind of code. */
export interface CodeParts {
  readonly machine: Machine;
  readonly cells: readonly Cell[];
  readonly writer: Writer;
  readonly tables: readonly Table[];
  /** By instance. */
  readonly bodies: readonly Action["body"][];
  /** With `isChanging`, the step changes a cell. */
  predicate(terms: readonly Term[], isChanging?: boolean): Expr;
  /** See `UnrolledSpec`. */
  holdsOnStuttering(terms: readonly Term[]): boolean;
  isKeptBy(constraint: number): Expr;
}

/** Lowered code does not tell its failures apart. */
const span = { start: 0, end: 0 };
const UNNAMED = { name: "", doc: undefined, span };

/** @param initial the values of all initial states in a row */
export function lowerCode(
  spec: UnrolledSpec,
  claims: readonly number[],
  maxNodes: number,
  met: readonly number[],
  initial: Int32Array,
): UnrolledCode {
  const { machine, cells, places } = spec;
  const writer = new Writer(span, maxNodes);
  const predicate = (terms: readonly Term[], isChanging = false): Expr => {
    const unrolled = spec.predicate(terms, isChanging);
    refuseWarnings(machine);
    return checked(unrolled, writer);
  };
  const tables: Table[] = [];
  const sizes: number[] = [];
  const bodies = machine.instances.map((instance) => {
    const before = writer.size;
    const body = blockOf(spec.action(instance.term, armsAround(instance, machine.evaluator)), writer, tables);
    sizes.push(writer.size - before);
    return body;
  });
  const holdsOnStuttering = (terms: readonly Term[]): boolean => spec.holdsOnStuttering(terms);
  const isKeptBy = (constraint: number): Expr => writer.expression(spec.isKeptBy(constraint));
  const parts = { machine, cells, writer, tables, bodies, predicate, holdsOnStuttering, isKeptBy };
  const typed = { ...typedSpecOf(parts, claims, met), cells, places };
  const table = encodeStates(typed, initial);
  return {
    ...typed,
    sizes,
    hasFootprints: true,
    contextOf: (target) => contextOf(typed, target),
    writeInstance: (instance, f, branch) =>
      onCopy(f, () => writeStatements(present(bodies[instance]), f, branch, endBranch)),
    writeInitial: (context, representative) => writeInitial(table, context, representative),
    storage: () => storageOfValues(typed),
  };
}

/**
 * @param claims indices into `Machine.claims`. Those about initial states must hold.
 * @param met see `SavedShapes.met`
 */
export function typedSpecOf(parts: CodeParts, claims: readonly number[], met: readonly number[]): TypedSpec {
  const { machine, cells, writer, tables, predicate } = parts;
  const actions = parts.bodies.map(
    (body): Action => ({ ...UNNAMED, says: undefined, fairness: "none", parameters: [], body }),
  );
  const premises = machine.requirements.premises.filter(({ claim }) => claims.includes(claim));
  const isOfStep = (claim: number): boolean => machine.claims[claim]?.part === "step";
  const maySkipStuttering = parts.holdsOnStuttering([
    ...claims.filter(isOfStep).flatMap((claim) => present(machine.claims[claim]).conjuncts.map(({ term }) => term)),
    ...premises.filter((premise) => premise.isOfStep).flatMap(({ probe }) => probe),
  ]);
  const claimOf = (index: number): Claim[] => {
    const { kind, part, conjuncts } = present(machine.claims[index]);
    const terms = part === "initial" ? [] : conjuncts.map(({ term }) => term);
    return kind === "property" ? [] : [{ ...UNNAMED, kind, predicate: predicate(terms, maySkipStuttering) }];
  };
  const constraints = [
    ...machine.spec.constraints.map(({ expr }) => predicate([machine.evaluator.term(expr)])),
    ...machine.spec.actionConstraints.map((_, at) => parts.isKeptBy(at)),
  ];
  const probesUnder = (outer: Premise | undefined): readonly LoweredProbe[] =>
    premises
      .filter((premise) => premise.awaited === outer)
      .map((premise) => ({
        arm: armOf(premise, machine),
        isOfStep: premise.isOfStep,
        isUnmet: met.includes(premise.index) ? writer.expression(NEVER) : predicate(premise.probe, maySkipStuttering),
        inner: probesUnder(premise),
      }));
  const probes = probesUnder(undefined);
  const model: Model = {
    ...EMPTY_MODEL,
    source: machine.spec.source,
    variables: cells.map((cell) => ({
      ...UNNAMED,
      name: `${cell.slot}`,
      role: { kind: "variable" },
      type: typeOf(cell),
    })),
    constants: tables.map(({ expr }) => ({ ...UNNAMED, type: expr.type, value: expr, inTypes: false })),
    actions,
    // These only give the number of transitions: expand.ts runs the actions.
    steppers: machine.transitions.map((_, action) => ({ kind: "action", action })),
    claims: claims.flatMap(claimOf),
    constraints: constraints.map((each) => ({ ...UNNAMED, predicate: each })),
    done: machine.checksDeadlock ? undefined : writer.expression(ALWAYS),
    // `predicate` can add more.
    get bindings() {
      return writer.bindings;
    },
  };
  const program = { model, constants: tables.map(({ value }) => value), members: [], labels: [] };
  return { machine, program, layout: layoutOf(program), probes, maySkipStuttering, predicate };
}

/** The evaluator computes the constants of lowered code, which cannot repeat their warnings. */
export function refuseWarnings({ effects }: Machine): void {
  const [warning] = effects.warnings.values();
  if (warning !== undefined) throw new Unsupported("an expression with a warning", warning.span);
}

export const EMPTY_MODEL = {
  name: "",
  doc: undefined,
  chosen: undefined,
  assumptions: [],
  initialisations: [],
  init: [],
  definitions: [],
  channels: [],
  processes: [],
  fairness: [],
  shows: [],
  symmetric: [],
  sites: [],
};

/** A failure becomes a number that is outside its range. */
function checked({ value, failure }: Attempt<Node>, writer: Writer): Expr {
  if (failure === NEVER) return writer.expression(value);
  const operand = writer.expression(ifElse(failure, literal(2), ifElse(value, literal(1), literal(0))));
  const left: Expr = { kind: "check", type: typeOf({ low: 0, high: 1 }), span, operand };
  return { kind: "equal", type: { kind: "bool" }, span, negated: false, left, right: writer.expression(literal(1)) };
}
