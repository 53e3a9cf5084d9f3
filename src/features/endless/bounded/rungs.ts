import { type Axis, type Bounds, boundOf, listAxes, withBound } from "../../../core/base/bounds.js";
import { present } from "../../../core/base/present.js";
import type { Cutting, RungRequest, Rungs } from "../../../core/contracts/language.js";
import { asPlainInvariant } from "../../../core/contracts/outline.js";
import { isInternal, shownName } from "../../../core/contracts/scopes.js";
import { asWritten, type Model, withTree } from "../../../core/language/model.js";
import { Builder } from "../../../core/model/build/terms.js";
import type { Block, Claim, Expr, Type } from "../../../core/model/ir.js";
import { allStatements } from "../../../core/model/steps.js";
import { hasPart, hasSend, ownExpressions, withChildren } from "../../../core/model/visit.js";
import { inVariable, listsAtMost, messagesAtMost, numbersAtLeast, numbersAtMost, type Test } from "./conditions.js";
import { listCopies } from "./copies.js";
import { type Counter, countersOf, isChannel, listUnread } from "./counters.js";
import { besideOthers, isLimitMark, listSteps, receives, withinLimits, withMarks, withRoom } from "./marks.js";
import { Rising } from "./rising-bounds.js";
import { isTestedDespite } from "./tested-parts.js";

/* Writes the models of a ladder: the spec with constraints, never with guards. See docs/internals/ladder.md. */

interface Limit {
  /** The bounds that set it. */
  readonly axes: readonly Axis[];
  /** A phrase for the report, which no spec can declare as a name. */
  readonly name: string;
  readonly predicate: Expr;
  /** The name of another limit that its phrase includes. */
  readonly includes?: string;
}

export function rungsOf(model: Model): Rungs {
  const t = builderOf(model);
  const hidden = model.memory?.hidden ?? [];
  // A channel mostly has copies of other numbers, so its limit comes last.
  const written = [...model.variables.keys()]
    .filter((slot) => !isInternal(present(model.variables[slot])) && !hidden.includes(slot))
    .sort((one, other) => Number(isChannel(one, model)) - Number(isChannel(other, model)));
  const having = (test: Test): number[] => written.filter((slot) => inVariable(slot, test, t).length > 0);
  const [numbers, lists] = [having(numbersAtMost(0, t)), having(listsAtMost(0, t))];
  const { counters, offsets } = countersOf(numbers, model);
  const copies = listCopies(asWritten(model));
  const limited = numbers.filter((slot) => !copies.includes(slot));
  const mayFall = hasSubtraction(model);
  const namesOf = (isSought: (body: Block) => boolean): string[] => [
    ...new Set(listSteps(model).flatMap(({ name, body }) => (isSought(body) ? name : []))),
  ];
  const [steps, handlers] = [namesOf(() => true), namesOf(receives)];
  const senders = namesOf(hasSend).filter((name) => !handlers.includes(name));
  const roomMarks = senders.flatMap((name) => [besideOthers(name), withRoom(name)]);

  const nameOf = (slot: number): string => `\`${shownName(present(model.variables[slot]))}\``;
  const axesOf = (slot: number): Axis[] => counters.filter(({ slots }) => slots.includes(slot)).map(axisOf);
  const boundOfSlot = (bounds: Bounds, slot: number): number =>
    Math.max(...axesOf(slot).map((axis) => boundOf(bounds, axis) ?? Infinity));

  /** Returns the variables in which a written bound gives way to that of another counter. */
  const listRaised = (bounds: Bounds, axis: Axis): string[] => {
    const isSetBy = (counter: Axis): boolean => axis === (listAxes(bounds).includes(counter) ? counter : "numbers");
    const isRaised = (slot: number): boolean => boundOfSlot(bounds, slot) > present(boundOf(bounds, axis));
    return limited.filter((slot) => axesOf(slot).some(isSetBy) && isRaised(slot)).map(nameOf);
  };

  const limitsOf = (bounds: Bounds, own: Builder): readonly Limit[] => {
    const limit = (axes: readonly Axis[], slot: number, test: Test, name: string): Limit[] => {
      const conditions = inVariable(slot, test, own);
      return conditions.length === 0 ? [] : [{ axes, name, predicate: own.all(conditions) }];
    };
    const ofMessages = (most: number): Limit => {
      const name = `at most ${most} ${most === 1 ? "message" : "messages"} in flight`;
      return { axes: ["messages"], name, predicate: messagesAtMost(most, own) };
    };
    const ofNumbers = (slot: number): Limit[] => {
      const bound = boundOfSlot(bounds, slot);
      if (bound === Infinity) return [];
      const axes = axesOf(slot).filter((axis) => boundOf(bounds, axis) === bound);
      const most = Math.min(bound + present(offsets.get(slot)), Number.MAX_SAFE_INTEGER);
      const { kind } = entryTypeOf(slot, model);
      const subject = kind === "int" || kind === "range" ? nameOf(slot) : `the numbers in ${nameOf(slot)}`;
      const [upper, both] = [`${subject} at most ${most}`, `${subject} between ${-most} and ${most}`];
      const hasSign = mayFall && kind !== "range";
      // The lower bound is a limit of its own, so the report names it only if it has cut a state.
      const range = hasSign ? limit(axes, slot, numbersAtLeast(-most, own), both) : [];
      return [
        ...limit(axes, slot, numbersAtMost(most, own), upper),
        ...range.map((each) => ({ ...each, includes: upper })),
      ];
    };
    const ofLists = (most: number): Limit[] =>
      lists.flatMap((slot) =>
        limit(["lists"], slot, listsAtMost(most, own), `lists in ${nameOf(slot)} of at most ${most}`),
      );
    return [
      ...(bounds.messages === undefined || model.channels.length === 0 ? [] : [ofMessages(bounds.messages)]),
      ...limited.flatMap(ofNumbers),
      ...(bounds.lists === undefined ? [] : ofLists(bounds.lists)),
    ];
  };

  return {
    lowest: {
      ...(model.channels.length > 0 && { messages: 1 }),
      ...(numbers.length > 0 && {
        numbers: 1,
        counters: Object.fromEntries(counters.map(({ name, lowest }) => [name, lowest])),
      }),
      ...(lists.length > 0 && { lists: 1 }),
    },
    steps: [...steps, ...roomMarks],
    handlers,
    lacksOf(unseen) {
      const isCrowded = (name: string): boolean =>
        unseen.includes(withRoom(name)) && !unseen.includes(besideOthers(name)) && !unseen.includes(name);
      const crowded = senders.filter(isCrowded);
      const untaken = unseen.filter((name) => !roomMarks.includes(name) && !isLimitMark(name));
      return { untaken, ...(crowded.length > 0 && { crowded }) };
    },
    isTestedDespite: (claim, idle) => isTestedDespite(model, claim, idle),
    within(bounds, request) {
      const base = withTree(request.base as Model);
      const own = builderOf(base);
      const limits = limitsOf(bounds, own);
      const applied = listAxes(bounds).filter((axis) => listRaised(bounds, axis).length === 0);
      return {
        ...write(base, limits, request, bounds, own),
        limits: limits.map(({ name }) => name),
        raised: [...new Set(listAxes(bounds).flatMap((axis) => listRaised(bounds, axis)))],
        blockingOf(unseen) {
          const isBlockedAt = (at: number) => (step: string) =>
            !unseen.has(withinLimits(step, at)) && unseen.has(withinLimits(step, at + 1));
          return limits.flatMap(({ axes }, at) => (steps.some(isBlockedAt(at)) ? axes : []));
        },
        cuttingOf: (cut) =>
          cuttingOf(
            bounds,
            counters.map(axisOf),
            limits.filter(({ name }) => cut.includes(name)),
            applied,
          ),
      };
    },
    risingFrom: (bounds) => new Rising(bounds, listUnread(counters, model).map(axisOf)),
  };
}

function axisOf({ name }: Counter): Axis {
  return `numbers.${name}`;
}

/** Sets `numbers` to the least bound of a counter that has cut a state, so the rung covers all runs within it. */
function cuttingOf(
  written: Bounds,
  counters: readonly Axis[],
  limits: readonly Limit[],
  applied: readonly Axis[],
): Cutting {
  const axes = [...new Set(limits.flatMap((each) => each.axes))];
  const mostOf = (axis: Axis): number => present(boundOf(written, axis));
  const only = (kept: readonly Axis[]) => kept.reduce<Bounds>((all, axis) => withBound(all, axis, mostOf(axis)), {});
  const named = listAxes(written);
  const cut = counters.filter((axis) => axes.includes(axis));
  const least = Math.min(...cut.map(mostOf));
  const numbers: Bounds =
    written.numbers === undefined
      ? only(counters.filter((axis) => named.includes(axis)))
      : { numbers: least, ...only(counters.filter((axis) => mostOf(axis) > least)) };
  const hasCut = (axis: Axis): boolean =>
    axis === "numbers" ? cut.some((each) => !named.includes(each)) : axes.includes(axis);
  return {
    axes,
    bounds: { ...only(axes.filter((axis) => !counters.includes(axis))), ...(cut.length > 0 && numbers) },
    conditions: limits.flatMap(({ name }) => (limits.some(({ includes }) => includes === name) ? [] : name)),
    idle: only(applied.filter((axis) => !hasCut(axis))),
  };
}

function builderOf(model: Model): Builder {
  return new Builder(model, model.tree.spec.name.span);
}

function write(base: Model, limits: readonly Limit[], request: RungRequest, { messages }: Bounds, t: Builder) {
  // Each is called by all later limits, and by the marks.
  const tests = limits.map(({ predicate }) => t.define([], () => predicate, { isOutlined: true }));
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
  const claims = base.claims.map(asPlainInvariant);
  const marked = base.memory ? base : withMarks(base, request.watched, tests, messages, t);
  const constraints = [...base.constraints, ...added];
  return {
    model: t.complete({ ...marked, constraints, claims: [...claims, ...probes.map(({ probe }) => probe)] }),
    probes: new Map(probes.map(({ name, probe }) => [name, probe.name])),
  };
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
