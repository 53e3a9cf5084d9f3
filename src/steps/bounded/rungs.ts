import type { Bounds, Dimension } from "../../base/bounds.js";
import { cached } from "../../base/cached.js";
import { present } from "../../base/present.js";
import { type Datum, partsOf } from "../../engine/datum.js";
import type { RungModel, RungRequest, Rungs } from "../../engine/language.js";
import { isInternal, shownName } from "../../engine/scopes.js";
import { programOf } from "../../typed/interpreter/semantics/program.js";
import { transitionSources } from "../../typed/interpreter/semantics/successors.js";
import type { Block, Claim, Expr, Statement, Type } from "../../typed/ir/ir.js";
import { allStatements } from "../../typed/ir/steps.js";
import { hasPart, ownExpressions, withChildren, withParts } from "../../typed/ir/visit.js";
import { toDatum } from "../../typed/values/datum.js";
import { Builder } from "../memory/terms.js";
import { type Model, withTree } from "../model.js";
import { sampleStarts } from "../stamps/endless.js";
import { familiesOfSteps } from "../stamps/stamps.js";
import { inVariable, listsAtMost, messagesAtMost, numbersWithin, type Test } from "./conditions.js";

/* Writes the models of a ladder: the spec with constraints, never with guards. See docs/internals/ladder.md. */

/** The bound of a number that starts above this counts from its start. Otherwise it would free all other numbers. */
const MAX_SMALL_START = 3;

interface Limit {
  readonly dimension: Dimension;
  /** A phrase for the report, which no spec can declare as a name. */
  readonly name: string;
  readonly predicate: Expr;
}

export function rungsOf(model: Model): Rungs {
  const t = builderOf(model);
  const hidden = model.memory?.hidden ?? [];
  const isChannel = (slot: number): boolean => model.channels.some((each) => each.slot === slot);
  // A channel mostly has copies of other numbers, so its limit comes last.
  const written = [...model.variables.keys()]
    .filter((slot) => !isInternal(present(model.variables[slot])) && !hidden.includes(slot))
    .sort((one, other) => Number(isChannel(one)) - Number(isChannel(other)));
  const having = (test: Test): number[] => written.filter((slot) => inVariable(slot, test, t).length > 0);
  const [numbers, lists] = [having(numbersWithin(0, false, t)), having(listsAtMost(0, t))];
  const starts = startsOf(numbers, model);
  const mayFall = hasSubtraction(model);

  const limitsOf = (bounds: Bounds, own: Builder): readonly Limit[] => {
    const limit = (dimension: Dimension, slot: number, test: Test, phrase: string): Limit[] => {
      const conditions = inVariable(slot, test, own);
      const name = phrase.replace("%", () => `\`${shownName(present(model.variables[slot]))}\``);
      return conditions.length === 0 ? [] : [{ dimension, name, predicate: own.all(conditions) }];
    };
    const ofMessages = (most: number): Limit => {
      const name = `at most ${most} ${most === 1 ? "message" : "messages"} in flight`;
      return { dimension: "messages", name, predicate: messagesAtMost(most, own) };
    };
    const ofNumbers = (bound: number): Limit[] =>
      numbers.flatMap((slot) => {
        const start = present(starts.get(slot));
        const most = Math.min(bound + (start > MAX_SMALL_START ? start : 0), Number.MAX_SAFE_INTEGER);
        const { kind } = entryTypeOf(slot, model);
        const subject = kind === "int" || kind === "range" ? "%" : "the numbers in %";
        const hasSign = mayFall && kind !== "range";
        const range = hasSign ? `between ${-most} and ${most}` : `at most ${most}`;
        return limit("numbers", slot, numbersWithin(most, hasSign, own), `${subject} ${range}`);
      });
    const ofLists = (most: number): Limit[] =>
      lists.flatMap((slot) => limit("lists", slot, listsAtMost(most, own), `lists in % of at most ${most}`));
    return [
      ...(bounds.messages === undefined || model.channels.length === 0 ? [] : [ofMessages(bounds.messages)]),
      ...(bounds.numbers === undefined ? [] : ofNumbers(bounds.numbers)),
      ...(bounds.lists === undefined ? [] : ofLists(bounds.lists)),
    ];
  };

  const small = [...starts.values()].filter((start) => start <= MAX_SMALL_START);
  return {
    lowest: {
      ...(model.channels.length > 0 && { messages: 1 }),
      ...(numbers.length > 0 && { numbers: Math.max(1, ...small) }),
      ...(lists.length > 0 && { lists: 1 }),
    },
    steps: [...new Set(listSteps(model).map(({ name }) => name))],
    within: (bounds, request) => write(withTree(request.base as Model), (own) => limitsOf(bounds, own), request),
  };
}

function builderOf(model: Model): Builder {
  return new Builder(model, model.tree.spec.name.span);
}

function write(base: Model, limitsOf: (t: Builder) => readonly Limit[], request: RungRequest): RungModel {
  const t = builderOf(base);
  const limits = limitsOf(t);
  const tests = limits.map(({ predicate }) => t.define([], () => predicate));
  const meets = (count: number): Expr => t.all(tests.slice(0, count).map((test) => test()));
  // A state counts only for the first limit that it exceeds, so that the report names few.
  const added = limits.map(({ name }, at) => {
    const predicate = t.join("or", present(tests[at])(), t.not(meets(at)));
    return { name, doc: undefined, predicate, span: t.span };
  });
  const isInside = (): Expr =>
    t.all([...base.constraints.map(({ predicate }) => t.renamed(predicate)), meets(tests.length)]);
  const probed = base.claims.filter(({ name }) => request.probed.includes(name));
  const probes = probed.flatMap((claim) =>
    claim.kind === "reachable" ? witnessOf(claim, isInside(), t) : probeOf(claim, t),
  );
  const claims = base.claims.map((each) => (each.kind === "inductive invariant" ? asInvariant(each) : each));
  const marked = base.memory ? base : withMarks(base, request.watched, () => meets(tests.length), t);
  const constraints = [...base.constraints, ...added];
  return {
    model: t.complete({ ...marked, constraints, claims: [...claims, ...probes.map(({ probe }) => probe)] }),
    dimensions: new Map(limits.map(({ name, dimension }) => [name, dimension])),
    probes: new Map(probes.map(({ name, probe }) => [name, probe.name])),
  };
}

function asInvariant<C extends Claim>(claim: C): C {
  return { ...claim, kind: "invariant" };
}

/** Turns `p ~> q` into `p ~> false`. Its failure is a fair run inside the rung that puts the property to the test. */
function probeOf<C extends Claim>(claim: C, t: Builder): { name: string; probe: C }[] {
  const { kind, name, predicate } = claim;
  const isPromise = (part: Expr): boolean => ["leadsTo", "eventually", "until"].includes(part.kind);
  if (kind !== "property" || predicate === undefined || !hasPart(predicate, t.definitions, isPromise)) return [];
  const never = (part: Expr): Expr => {
    if (part.kind === "leadsTo" || part.kind === "until") return { ...part, right: t.truth(false) };
    if (part.kind === "eventually") return { ...part, operand: t.truth(false) };
    // A promise in a premise is an assumption.
    if (part.kind === "implies") return { ...part, right: never(part.right) };
    return part.kind === "not" ? part : withChildren(part, never);
  };
  return [{ name, probe: { ...claim, name: `${name} is tested`, predicate: t.renamed(never(predicate)) } }];
}

/** Claims are also checked one step beyond the bounds. This copy of a `reachable` needs a witness inside. */
function witnessOf<C extends Claim>(claim: C, isInside: Expr, t: Builder): { name: string; probe: C } {
  const { name } = claim;
  const predicate = t.all([isInside, t.renamed(present(claim.predicate))]);
  return { name, probe: { ...claim, name: `${name} is inside`, predicate } };
}

function listSteps(model: Model) {
  return transitionSources(model).flatMap(
    ({ stepper, label, transition: { name, copyOf = name, span, isOfBuffer } }) =>
      stepper.kind === "lose" || isOfBuffer ? [] : { stepper, label, name: copyOf, span },
  );
}

/** A step that leaves the rung counts as taken. So a watched step gets an arm that it takes only if it ends inside. */
function withMarks(model: Model, watched: readonly string[], isInside: () => Expr, t: Builder): Model {
  const arms = [...(model.arms ?? [])];
  const armsByName = new Map<string, number>();
  const actions = [...model.actions];
  const processes = model.processes.map((process) => ({ ...process, labels: [...process.labels] }));
  for (const { stepper, label, name, span } of listSteps(model).filter((step) => watched.includes(step.name))) {
    const reports = { finding: { code: "step never taken", name, span, isOfRung: true }, ifTaken: false } as const;
    const arm = cached(armsByName, name, () => arms.push({ kind: "if", span, reports }) - 1);
    const mark = (): Statement =>
      t.statement("if", { condition: isInside(), then: [], else: [], marks: [[arm], []], isSilent: true });
    const beforeGotos = (block: Block): Block =>
      block.flatMap((each) => {
        if (each.kind === "goto") return [mark(), each];
        // A crash at a label does not take its step.
        const crash = each.kind === "either" && each.hasCrash ? each.branches[1] : undefined;
        const inPart = (part: Block): Block => (part === crash ? part : beforeGotos(part));
        return withParts(each, (expr) => expr, inPart);
      });
    if (stepper.kind === "action") {
      const action = present(actions[stepper.action]);
      actions[stepper.action] = { ...action, body: [...action.body, mark()] };
    } else {
      const { labels } = present(processes[stepper.process]);
      labels[label] = { ...present(labels[label]), body: beforeGotos(present(labels[label]).body) };
    }
  }
  return { ...model, arms, actions, processes };
}

/** Returns the greatest initial magnitude by slot. Variables that copy each other share a large one. */
function startsOf(slots: readonly number[], model: Model): ReadonlyMap<number, number> {
  const states = slots.length === 0 ? [] : sampleStarts(programOf(model));
  const own = (slot: number): number => Math.max(0, ...states.map((each) => magnitudeOf(toDatum(each[slot] ?? null))));
  const families = slots.some((slot) => own(slot) > MAX_SMALL_START) ? familiesOfSteps(model) : [];
  const relativesOf = (slot: number) => families.flatMap((each) => (each.slots.includes(slot) ? each.slots : []));
  return new Map(slots.map((slot) => [slot, Math.max(own(slot), ...relativesOf(slot).map(own))]));
}

function magnitudeOf(datum: Datum): number {
  if (typeof datum === "number") return Math.abs(datum);
  if (typeof datum !== "object" || datum === null || "string" in datum) return 0;
  const parts = "function" in datum ? datum.function.map(([, value]) => value) : [...partsOf(datum)];
  return parts.reduce<number>((most, part) => Math.max(most, magnitudeOf(part)), 0);
}

function entryTypeOf(slot: number, { variables }: Model): Type {
  let { type } = present(variables[slot]);
  while (type.kind === "function") type = type.value;
  return type;
}

/** Without one, numbers need no lower bound. A missing bound could only keep a rung from ending. */
function hasSubtraction(model: Model): boolean {
  const isLowering = (part: Expr): boolean =>
    part.kind === "negate" || (part.kind === "arithmetic" && part.operator === "-");
  const exprs = allStatements(model).flatMap(ownExpressions);
  return exprs.some((expr) => hasPart(expr, model.definitions, isLowering));
}
