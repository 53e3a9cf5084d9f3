import { limits } from "../../core/base/limits.js";
import { present } from "../../core/base/present.js";
import { isInside } from "../../core/base/source.js";
import { FEW_ORDERS, PENDING } from "../../core/contracts/history.js";
import type { Monitored } from "../../core/contracts/language.js";
import type { Fault } from "../../core/contracts/transition-system.js";
import type { Model } from "../../core/language/model.js";
import { Builder } from "../../core/model/build/terms.js";
import type { Claim, Constraint, Expr, Variable } from "../../core/model/ir.js";
import { elementsOf } from "../../core/model/values/bounded-types.js";
import { sizeOf } from "../../core/model/values/domain.js";
import { hasPart } from "../../core/model/visit.js";
import { Calls } from "./calls.js";
import { addMarks } from "./findings.js";
import { historyOf } from "./history.js";
import { findEarlyReads, findMissingArms } from "./remarks.js";
import { type MonitorParts, withUpdates } from "./steps.js";
import { Ways } from "./ways.js";

/** See `Rewriting.monitor`. */
export function addMonitors(original: Model, claims: readonly number[]): Monitored {
  let model = original;
  const added = new Map<string, MonitorParts>();
  for (const index of claims) {
    const claim = present(model.claims[index]);
    const calls = new Calls(claim.name, present(claim.linearizable), model, new Builder(model, claim.span));
    const marks = addMarks(claim, calls.arms, model);
    const parts = { calls, marks, ways: new Ways(calls), slot: model.variables.length };
    added.set(claim.name, parts);
    model = withMonitor(model, index, parts);
  }
  const usesTaken = ({ predicate }: Claim): boolean =>
    predicate !== undefined && hasPart(predicate, original.definitions, ({ kind }) => kind === "taken");
  return {
    model,
    variables: original.variables.length,
    seeStuttering: original.claims.filter(usesTaken).map(({ name }) => name),
    historyOf: (claim, trace) => historyOf(trace, present(added.get(claim)), model),
    restateFault(fault) {
      const arms = [...added.values()].flatMap(({ calls }) => calls.arms);
      return arms.some(({ span }) => isInside(fault.span, span)) ? withHintOnArm(fault) : fault;
    },
    remarksOn(claim, isViolated) {
      const calls = added.get(claim)?.calls;
      return calls ? (isViolated ? findEarlyReads : findMissingArms)(claim, calls, original) : [];
    },
  };
}

/** A `when` in an arm only rules out orders, so it cannot hide a violation. */
function withHintOnArm(fault: Fault): Fault {
  const guard =
    "the claim tries every order of the calls, also those that the design avoids. " +
    "If a single copy would wait or refuse here, give the arm a `when`";
  return { ...fault, hint: fault.kind === "range" ? `${guard}. If it allows this value, widen the type` : guard };
}

function withMonitor(model: Model, index: number, parts: MonitorParts): Model {
  const { calls, ways, slot } = parts;
  const { terms: t } = calls;
  const claim = present(model.claims[index]);
  const { name, span } = claim;
  const scope = { kind: "hidden", labels: [] } as const;
  const variable: Variable = { name, doc: undefined, role: { kind: "variable" }, type: ways.type, scope, span };
  const current = t.node("variable", ways.type, { slot });
  const initial = { kind: "value", value: ways.initial } as const;
  const processes = model.processes.map((process) => withUpdates(process, parts));
  return {
    ...model,
    processes,
    variables: [...model.variables, variable],
    initialisations: [...model.initialisations, { slot, initial, parameter: undefined, span }],
    claims: model.claims.with(index, { ...claim, predicate: t.not(t.isEmpty(current)) }),
    constraints: [...model.constraints, ...boundsOf(ways, current)],
    arms: parts.marks.all,
    definitions: t.definitions,
    bindings: t.bindings,
  };
}

function boundsOf(ways: Ways, current: Expr): readonly Constraint[] {
  const bound = (name: string, predicate: Expr) => [{ name, doc: undefined, predicate, span: current.span }];
  const mayBeMany = sizeOf(elementsOf(ways.type)) > limits.orders.value;
  return [
    ...(mayBeMany ? bound(FEW_ORDERS, ways.areFew(current)) : []),
    ...(ways.isWithinBound ? bound(PENDING, ways.isWithinBound(current)) : []),
  ];
}
