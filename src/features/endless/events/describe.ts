import { present } from "../../../core/base/present.js";
import type { Bounded, Rung } from "../../../core/contracts/result.js";
import { claimOf } from "../../../core/verdict/claim-outcome.js";
import type { Coverage, Levels } from "./levels/levels.js";
import type { PreparedEvents } from "./prepare.js";

/* Says what the complete levels of a search by events have shown. */

/** @param reached the `reachable` claims that have a real trace */
export function describeCovered(prepared: PreparedEvents, search: Levels, reached: readonly string[]): Bounded {
  const { plan, coverage } = search;
  const { transitions } = prepared.module.split;
  const mayReceive = (name: string): boolean =>
    transitions.some((each) => each.name === name && each.part === "deliveries");
  // A step with a `receive` is named only if it has had a branch without one.
  const events = transitions.filter(
    ({ name, part }, at) => part === "events" && (!mayReceive(name) || coverage?.taken[at]),
  );
  return {
    byEvents: coverage ? [rungOf(prepared, plan.late, coverage, reached)] : [],
    events: [...new Set(events.flatMap((each) => each.events))],
    ...(transitions.some(({ part }) => part === "copies") && { hasCopies: true }),
  };
}

/** Returns the `reachable` claims of compiled code, in its order. */
export function listSought({ engine, module }: PreparedEvents): readonly number[] {
  return module.split.claims.filter((claim) => engine.reachables.includes(claim));
}

function rungOf(prepared: PreparedEvents, late: number, coverage: Coverage, reached: readonly string[]): Rung {
  const { engine, module, partial } = prepared;
  const { events, deliveries, isLateCut, counts, taken, cutting, witnessed } = coverage;
  const { model } = engine;
  const nameOf = (claim: number): string => claimOf(claim, model).name;
  const sought = listSought(prepared);
  const steps = module.split.transitions.map((each, at) => ({ ...each, isTaken: taken[at] === 1 }));
  const isNeverTaken = (name: string): boolean => steps.every((each) => each.name !== name || !each.isTaken);
  const written = steps.flatMap(({ name, isLoss }) => (isLoss ? [] : name));
  const within = [...new Set(cutting.map((index) => present(model.constraints[index]).name))];
  return {
    bounds: {
      ...(events < Infinity && { events }),
      ...(isLateCut && { late }),
      ...(deliveries < Infinity && { deliveries }),
    },
    conditions: conditionsOf(late, coverage),
    ...(within.length > 0 && { within }),
    counts,
    claims: module.split.claims.filter((claim) => !sought.includes(claim) && !partial.includes(claim)).map(nameOf),
    loops: [],
    reached: sought.flatMap((claim, at) =>
      witnessed.includes(at) && reached.includes(nameOf(claim)) ? nameOf(claim) : [],
    ),
    untaken: [...new Set(written)].filter(isNeverTaken),
    branches: [],
    unreached: sought.filter((_, at) => !witnessed.includes(at)).map(nameOf),
  };
}

function conditionsOf(late: number, { events, isLateCut, deliveries }: Coverage): readonly string[] {
  const atMost = (count: number, noun: string): string =>
    count === 0 ? `no ${noun}` : `at most ${count} ${noun}${count === 1 ? "" : "s"}`;
  const count = events === Infinity ? "any number of events" : atMost(events, "event");
  const flight = isLateCut ? `,${events === 1 ? "" : " each"} with ${atMost(late, "message")} in flight` : "";
  return [
    count + flight,
    ...(deliveries < Infinity
      ? [`at most ${deliveries} ${deliveries === 1 ? "delivery" : "deliveries"} in a row`]
      : []),
  ];
}
