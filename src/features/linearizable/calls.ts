import { present } from "../../core/base/present.js";
import { programOf } from "../../core/interpreter/semantics/program.js";
import { withAnyBounds } from "../../core/language/lower/range-checks.js";
import type { Builder, Callable } from "../../core/model/build/terms.js";
import type {
  CallSite,
  Expr,
  Label,
  Model,
  Operation,
  OperationArm,
  Pattern,
  Process,
  SequentialObject,
  Type,
} from "../../core/model/ir.js";
import { membersOf } from "../../core/model/program/program.js";
import { readBinding } from "../../core/model/terms.js";

/** The call that a process is in at some label. The expressions read the state and the parameter of the process. */
export interface OpenCall {
  readonly site: CallSite;
  readonly operation: Operation;
  readonly caller: Expr;
  /** Those that an arm reads. */
  readonly arguments: readonly Expr[];
  readonly call: Expr;
}

/** The variant of `Calls.phase` for a call that has not taken effect. One for each arm follows it. */
const WAITING = 0;

/** The calls of a sequential object as values, and what its arms make of them. */
export class Calls {
  /** The processes that call an operation. */
  readonly clients: readonly Process[];
  /** A member of a client. */
  readonly caller: Type;
  /** An operation with its arguments. */
  readonly call: Type;
  /** A waiting call, or the arm by which it has taken effect, with its result. */
  readonly phase: Type;
  /** The value of the object and the phase of a call after it has taken effect. */
  readonly outcome: Type;
  readonly arms: readonly OperationArm[];
  readonly #pendingResults: ReadonlyMap<Operation, Callable | undefined>;
  readonly #members: readonly (readonly Type[])[];

  constructor(
    name: string,
    readonly object: SequentialObject,
    model: Model,
    readonly terms: Builder,
  ) {
    const { operations } = object;
    this.arms = operations.flatMap(({ arms }) => arms);
    this.clients = model.processes.filter(({ labels }) => labels.some((label) => this.#siteAt(label)));
    this.#members = this.clients.map((process) => parameterTypesOf(process, model));
    const parameters = operations.map((each) => each.parameters.filter((type) => type !== undefined));
    const results = operations.flatMap(({ arms, result }) => arms.map(() => (result ? [result] : [])));
    this.caller = variantsOf(`${name} caller`, this.clients.length > 0 ? this.#members : [[]]);
    this.call = variantsOf(`${name} call`, parameters);
    this.phase = variantsOf(`${name} phase`, [[this.call], ...results]);
    this.outcome = { kind: "tuple", items: [object.value.type, this.phase] };
    this.#pendingResults = new Map(operations.map((each) => [each, this.#definePendingResults(each)]));
  }

  operationOf({ procedure }: Pick<CallSite, "procedure">): Operation | undefined {
    return this.object.operations.find((each) => each.procedure === procedure);
  }

  callAt(label: Label, process: Process): OpenCall | undefined {
    const site = this.#siteAt(label);
    if (site === undefined) return undefined;
    const t = this.terms;
    const operation = present(this.operationOf(site));
    const values = site.parameters.flatMap(({ value }, at) => {
      const type = operation.parameters[at];
      return type === undefined || typeof value === "string" ? [] : t.check(value, type);
    });
    const client = this.clients.indexOf(process);
    const member = present(this.#members[client]).map((type) =>
      t.check(readBinding(present(process.parameter), t.span), type),
    );
    const caller = t.node("variant", this.caller, { variant: client, arguments: member });
    const variant = this.object.operations.indexOf(operation);
    const call = t.node("variant", this.call, { variant, arguments: values });
    return { site, operation, caller, arguments: values, call };
  }

  /** Only the outermost call of an operation counts. */
  #siteAt({ copyOf }: Label): CallSite | undefined {
    return copyOf?.calls.find((site) => this.operationOf(site));
  }

  waiting(call: Expr): Expr {
    return this.terms.node("variant", this.phase, { variant: WAITING, arguments: [call] });
  }

  ifWaiting(phase: Expr, write: (call: Expr) => Expr, otherwise: Expr): Expr {
    const { pattern, value } = this.terms.name(this.call);
    const waiting: Pattern = { kind: "variant", variant: WAITING, arguments: [pattern] };
    return this.terms.ifMatches(phase, waiting, write(value), otherwise);
  }

  /** Returns the phase of a call that has taken effect. */
  effected(arm: OperationArm, result: Expr | undefined): Expr {
    return this.terms.node("variant", this.phase, { variant: this.#variantOf(arm), arguments: result ? [result] : [] });
  }

  /** Returns the set with the result of a phase, if it has one. */
  resultsIn(phase: Expr, { arms }: Operation, result: Type): Expr {
    const t = this.terms;
    return arms.reduce((otherwise, arm) => {
      const { pattern, value } = t.name(result);
      const effected: Pattern = { kind: "variant", variant: this.#variantOf(arm), arguments: [pattern] };
      return t.ifMatches(phase, effected, t.set(result, value), otherwise);
    }, t.set(result));
  }

  /** Returns the set of the outcomes of a call on an object with this value. */
  outcomes(value: Expr, call: Expr): Expr {
    const t = this.terms;
    const none = t.set(this.outcome);
    const byArm = this.arms.map((arm) => {
      const outcome = t.check(t.tuple(arm.becomes ?? value, this.effected(arm, arm.returns)), this.outcome);
      const all = arm.pick ? t.collect(arm.pick, outcome) : t.set(this.outcome, outcome);
      return t.ifMatches(call, this.#patternOf(arm), arm.when ? t.if(arm.when, all, none) : all, none);
    });
    const pattern: Pattern = { kind: "binding", binding: this.object.value };
    return t.node("let", none.type, { pattern, value, body: t.join("union", ...byArm) });
  }

  /** True if an arm with `becomes` applies to the call. */
  mayChange(call: Expr): Expr {
    const t = this.terms;
    const changing = this.arms.filter(({ becomes }) => becomes !== undefined);
    return changing.reduce((rest, arm) => t.ifMatches(call, this.#patternOf(arm), t.truth(true), rest), t.truth(false));
  }

  /** Returns the set of the results that abandon the call; undefined if no arm has `pending`. */
  pendingResults({ call, operation }: OpenCall): Expr | undefined {
    return this.#pendingResults.get(operation)?.(call);
  }

  #definePendingResults({ arms, result }: Operation): Callable | undefined {
    if (result === undefined || !arms.some(({ pending }) => pending)) return undefined;
    const t = this.terms;
    const write = (call: Expr): Expr => {
      const byArm = arms.flatMap((arm) =>
        arm.pending ? t.ifMatches(call, this.#patternOf(arm), t.set(result, arm.pending), t.set(result)) : [],
      );
      return t.join("union", ...byArm);
    };
    return t.define([this.call], write, { isOfMonitor: true });
  }

  #variantOf(arm: OperationArm): number {
    return WAITING + 1 + this.arms.indexOf(arm);
  }

  #patternOf(arm: OperationArm): Pattern {
    const { operations } = this.object;
    const variant = operations.findIndex(({ arms }) => arms.includes(arm));
    const { parameters } = present(operations[variant]);
    return { kind: "variant", variant, arguments: arm.patterns.filter((_, at) => parameters[at] !== undefined) };
  }
}

function variantsOf(name: string, fieldTypes: readonly (readonly Type[])[]): Type {
  const variants = fieldTypes.map((types, at) => ({
    name: `${name} ${at}`,
    fields: types.map((type, field) => ({ name: `${field}`, type })),
  }));
  return { kind: "variants", name, variants };
}

/** The inferred type of a parameter may have other bounds than the members. */
function parameterTypesOf(process: Process, model: Model): readonly Type[] {
  if (process.parameter === undefined) return [];
  const { type } = process.parameter;
  const members = membersOf(model.processes.indexOf(process), programOf(model));
  const [low, high] = [members[0], members.at(-1)];
  const isRange = type.kind !== "option" && typeof low === "number" && typeof high === "number";
  return [isRange ? { kind: "range", low, high } : withAnyBounds(type)];
}
