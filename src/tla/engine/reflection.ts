import { locationOf } from "../../core/base/module-location.js";
import type { Span } from "../../core/base/source.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Named } from "../core.js";
import type { Term } from "../evaluate/index.js";
import { wholeSpan } from "./actions.js";
import type { ClaimPart } from "./claims.js";
import type { Machine } from "./machine.js";
import { calledDefinition } from "./terms.js";
import { actionOf, initialActionOf, type TlcAction } from "./tlc-actions.js";

/* The values of `TLCGet` that describe the checker and the spec. */

const UNNAMED = "UnnamedAction";

/** That of the development build of TLC with which Everystep was compared. Specs assume a least `timestamp`. */
export const REVISION = recordOf({
  timestamp: Date.UTC(2026, 11, 27) / 1000,
  date: { string: "2026-12-27T00:00:00.0Z" },
  count: 0,
  tag: { string: "development" },
  calver: { string: "2026.12.27.000000" },
});

export const UNKNOWN_ACTION = recordOf({
  name: { string: UNNAMED },
  location: locationRecord({ beginLine: 0, beginColumn: 0, endLine: 0, endColumn: 0, module: "--TLA+ BUILTINS--" }),
});

/** Describes one of `Machine.instances`, or else the initial predicate. */
export function describeAction(machine: Machine, instance: number | undefined): Datum {
  const action = instance === undefined ? initialActionOf(machine) : actionOf(machine, instance);
  return action === undefined ? UNKNOWN_ACTION : describe(machine, action.name, action.span, action.parameters);
}

export function describeSpec(machine: Machine): Datum {
  const { spec, evaluator, behaviour, claims, instances } = machine;
  const formula = (name: string, term: Term): Datum =>
    describe(machine, name, (calledDefinition(term)?.body ?? term.expr).span);
  const claimed = (wanted: ClaimPart): Datum => ({
    set: claims.flatMap(({ name, part, conjuncts }) =>
      part === wanted ? conjuncts.map(({ term }) => formula(name, term)) : [],
    ),
  });
  const definition = ({ name, span, expr }: Named): Datum =>
    describe(
      machine,
      name,
      wholeSpan({ span, body: calledDefinition(evaluator.term(expr))?.body.span ?? span }, evaluator),
    );
  return recordOf({
    inits: { set: behaviour === undefined ? [] : [describeAction(machine, undefined)] },
    actions: { set: instances.map((_, instance) => describeAction(machine, instance)) },
    temporals: { set: behaviour?.temporal.map(({ term }) => formula(UNNAMED, term)) ?? [] },
    invariants: claimed("always"),
    impliedinits: claimed("initial"),
    impliedactions: claimed("step"),
    impliedtemporals: claimed("liveness"),
    variables: { set: spec.variables.map(({ name, span }) => describe(machine, name, span)) },
    constraints: { set: spec.constraints.map(definition) },
    actionconstraints: { set: spec.actionConstraints.map(definition) },
  });
}

function describe({ spec }: Machine, name: string, span: Span, parameters: TlcAction["parameters"] = []): Datum {
  return recordOf({
    name: { string: name },
    location: locationRecord(locationOf(spec.source, span)),
    ...(parameters.length > 0 && {
      context: { record: parameters.map((each) => [each.name, each.value] as const) },
      parameters: { seq: parameters.map((each) => ({ string: each.name })) },
    }),
  });
}

function locationRecord(location: ReturnType<typeof locationOf>): Datum {
  return recordOf({ ...location, module: { string: location.module } });
}

function recordOf(fields: Record<string, Datum>): Datum {
  return { record: Object.entries(fields) };
}
