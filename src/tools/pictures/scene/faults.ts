import { labelMessage } from "../../../check/report/messages/message-label.js";
import type { StepAccount } from "../../../check/report/steps/step-account.js";
import type { Datum } from "../../../core/contracts/datum.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { NamedValue, Trace } from "../../../core/contracts/result.js";
import { groupBy, hasForm } from "../../../core/report/plain-data.js";
import { entriesOf, isCompound } from "../../../core/report/untyped-values.js";
import { textOf } from "../../stepping/causality/participant-labels.js";
import { engineOf } from "../../stepping/engine-of.js";
import type { Cast } from "./cast.js";
import type { Letter } from "./letters.js";
import { mentions } from "./rows.js";

/*
 * Finds the traitors and the cut roads of each state. Neither language declares them, so the words of the spec decide:
 * the names of its variables and constants, and what it shows about an actor. That guess affects only the picture.
 */

export type Cut = readonly [from: string, to: string];

export interface Traitor {
  readonly name: string;
  /** What the spec calls it, unless its name or its own words say so. */
  readonly word?: string | undefined;
}

export interface Faults {
  readonly traitors: readonly Traitor[];
  readonly cuts: readonly Cut[];
  /** The same with their directions. */
  readonly closed?: readonly Cut[];
}

const TRAITOR = /\b(?:traitor|byz(?:antine)?|faulty|liar|malicious|dishonest|disloyal)(?=s?\b)/i;
const CUT =
  /(?<!\b(?:not?|never|may|can) )\b(?:cuts?|partition(?:ed|s)?|isolated|disconnected|severed|cannot reach)\b/i;
/** A table of the roads that work. */
const LINK = /^(?:is )?(?:links?|connected|connections?)(?: up)?$/i;

/** A constant, a variable or a `show` line, with its value in each state. */
interface Source<Value> {
  readonly name: string;
  readonly history: readonly Value[];
}

/** Returns the faults of each state, the roads that can be cut, and the variables and `show` lines that say no more. */
export function faultsOf(trace: Trace, model: Outline, cast: Cast, letters: readonly Letter[]) {
  const { states } = trace;
  const { constants } = engineOf(model);
  const values: readonly Source<Datum>[] = [
    ...model.constants.flatMap(({ name }, at) => {
      const value = constants[at];
      // `Faulty = 1` counts the traitors, and `Cut = true` may only allow a cut.
      return typeof value === "object" ? { name, history: states.map(() => value) } : [];
    }),
    ...trace.variables.map(({ name }, slot) => ({ name, history: states.map((each) => each.values[slot] ?? null) })),
  ];
  const lines = (states[0]?.shows ?? []).flatMap(({ name, key }, at) => {
    const owner = cast.actorOf(name, key);
    const history = states.map(({ shows }) => (shows[at] ? textOf(shows[at]) : ""));
    return owner === undefined ? [] : { name, owner, history };
  });
  const sent = letters.filter(({ kind }) => kind !== "read");
  const talkers = cast.actors.filter((name) => sent.some(({ from, to }) => from === name || to === name));

  const traitors = values.flatMap(({ name, history }) => {
    const word = roleIn(wordsOf(name));
    return word === undefined ? [] : { name, word, history: history.map((value) => actorsIn({ name, value }, cast)) };
  });
  const cuts = [
    ...values.map(({ name, history }) => {
      // A flag names its road, even if this trace never raises it.
      const [possible = []] = history[0] === false ? cutsIn({ name, history: [true] }, cast, talkers) : [];
      return { name, possible, history: cutsIn({ name, history }, cast, talkers) };
    }),
    ...lines.map(({ name, owner, history }) => {
      const othersIn = (text: string) => cast.actors.filter((each) => CUT.test(text) && mentions(text, each));
      const cutBy = (text: string) => othersIn(text).flatMap((other) => bothWays(owner, other));
      return { name, possible: [], history: history.map(cutBy) };
    }),
  ].filter(({ possible, history }) => [possible, ...history].flat().length > 0 && !isCrossed(history, letters));
  const roadsOf = (pairs: readonly Cut[]): readonly Cut[] =>
    cast.actors.flatMap((from, index) =>
      cast.actors
        .slice(index + 1)
        .flatMap((to): Cut[] => (has(pairs, from, to) || has(pairs, to, from) ? [[from, to]] : [])),
    );

  const faults = states.map((_, at): Faults => {
    const all: readonly Traitor[] = [
      ...cast.actors.flatMap((name) => (roleIn(wordsOf(name)) ? { name } : [])),
      ...lines.flatMap(({ owner, history }) => (roleIn(history[at] ?? "") ? { name: owner } : [])),
      ...traitors.flatMap(({ word, history }) => history[at]?.map((name) => ({ name, word })) ?? []),
    ];
    const closed = cuts.flatMap(({ history }) => history[at] ?? []);
    return {
      traitors: [...groupBy(all, ({ name }) => name).values()].map(([first]) => first),
      cuts: roadsOf(closed),
      closed,
    };
  });
  // The picture of a cut has no direction, so a cut of one direction keeps its row.
  const whole = cuts.filter(({ history }) => history.every((all) => all.every(([from, to]) => has(all, to, from))));
  const saysMore = ({ owner, history }: (typeof lines)[number]): boolean =>
    talkers.includes(owner) && history.some((text) => text !== "" && !CUT.test(text));
  // An actor that only stands for the road has no more to say than the cut.
  const ofRoads = lines.filter(
    ({ owner, history }) =>
      !talkers.includes(owner) && history.every((text, at) => CUT.test(text) === (faults[at]?.cuts.length !== 0)),
  );
  const drawn = new Set([...whole, ...(whole.length > 0 ? ofRoads : [])].map(({ name }) => name));
  for (const line of lines.filter(saysMore)) drawn.delete(line.name);
  for (const { name, history } of traitors) {
    const held = values.find((each) => each.name === name)?.history ?? [];
    if (held.every((value, at) => membersOf(value).length === history[at]?.length)) drawn.add(name);
  }
  return { faults, links: roadsOf(cuts.flatMap(({ possible, history }) => [possible, ...history].flat())), drawn };
}

/** `traitor` and `loyal, faulty leader` say what an actor is. `suspects a traitor` and `not faulty` do not. */
function roleIn(text: string): string | undefined {
  const starts = text.split(/, | and /).map((part) => part.replace(/^(is )?(an? |the )?/i, ""));
  return starts
    .find((each) => each.search(TRAITOR) === 0)
    ?.match(TRAITOR)?.[0]
    .toLowerCase();
}

function has(cuts: readonly Cut[], from: string, to: string): boolean {
  return cuts.some((cut) => cut[0] === from && cut[1] === to);
}

function bothWays(one: string, other: string): Cut[] {
  return one === other
    ? []
    : [
        [one, other],
        [other, one],
      ];
}

/** True if a message is sent and received across a cut. The word then means something else, as in a snapshot. */
function isCrossed(history: readonly (readonly Cut[])[], letters: readonly Letter[]): boolean {
  return letters.some(
    ({ kind, from, to, start, end }) =>
      kind === "message" &&
      start > 0 &&
      end !== undefined &&
      history.slice(start - 1, end + 1).every((cuts) => has(cuts, from, to)),
  );
}

function wordsOf(name: string): string {
  return name.replace(/.*\./, "").replace(/(?<=[a-z\d])(?=[A-Z])|_/g, " ");
}

/** Returns the elements of a set, the keys at which a function is true, or else the value. */
function membersOf(value: Datum): readonly Datum[] {
  if (hasForm(value, "set")) return value.set;
  const entries = entriesOf(value);
  const isTable = entries.length > 0 && entries.every(([, each]) => typeof each === "boolean");
  return isTable ? entries.flatMap(([key, each]) => (each ? [key] : [])) : [value];
}

function actorsIn({ name, value }: NamedValue, { actorOf }: Cast): readonly string[] {
  // `traitor = 2` names one, and `traitors = 2` or `faulty = 2` counts them.
  if (typeof value === "number" && !/^(the_?)?(traitor|liar)$/i.test(name)) return [];
  return membersOf(value).flatMap((each) => (hasForm(each, "tuple") ? [] : (actorOf(name, each) ?? [])));
}

/** Returns the pairs of actors in a set of pairs, a function of pairs, or a function to sets or tables. */
function pairsIn({ name, value }: NamedValue, { actorOf }: Cast): readonly Cut[] {
  const pairOf = (ends: readonly Datum[]): Cut[] => {
    const [from, to] = ends.map((each) => actorOf(name, each));
    return ends.length === 2 && from !== undefined && to !== undefined && from !== to ? [[from, to]] : [];
  };
  const rows = entriesOf(value).filter(([, row]) => isCompound(row));
  if (rows.length > 0) return rows.flatMap(([key, row]) => membersOf(row).flatMap((each) => pairOf([key, each])));
  return membersOf(value).flatMap((pair) =>
    hasForm(pair, "set")
      ? pairOf(pair.set).flatMap((cut) => bothWays(...cut))
      : pairOf(entriesOf(pair).map(([, each]) => each)),
  );
}

/** Returns the cut roads of each state. `talkers`: the actors that send or get a message. */
function cutsIn({ name, history }: Source<Datum>, cast: Cast, talkers: readonly string[]): readonly (readonly Cut[])[] {
  const words = wordsOf(name);
  if (LINK.test(words)) {
    const all = history.map((value) => pairsIn({ name, value }, cast));
    return all.map((now) => all[0]?.filter((cut) => !has(now, ...cut)) ?? []);
  }
  if (!CUT.test(words)) return [];
  return history.map((value) => {
    // Between only two, a flag leaves no doubt which road it means.
    if (value === true) return talkers.length === 2 ? bothWays(talkers[0] ?? "", talkers[1] ?? "") : [];
    const members = membersOf(value);
    const hasSides = /partition/i.test(words) && members.every((each) => hasForm(each, "set"));
    const pairs = hasSides ? [] : pairsIn({ name, value }, cast);
    if (pairs.length > 0) return pairs;
    // A set of actors is one side of the cut.
    return (hasSides ? members : [value]).flatMap((side) => {
      const inside = actorsIn({ name, value: side }, cast);
      return inside.flatMap((from) => talkers.flatMap((to) => (inside.includes(to) ? [] : bothWays(from, to))));
    });
  });
}

/**
 * A spec can leave out the steps of traitors, and let a loyal actor take whatever they might have sent. Returns such a
 * message from each traitor that the sentence of a marked step names.
 */
export function forgeriesIn(
  account: StepAccount | undefined,
  state: number,
  faults: Faults | undefined,
  letters: readonly Letter[],
): Letter[] {
  const { participant: to, sentence = "", step } = account ?? {};
  const traitors = faults?.traitors.map(({ name }) => name) ?? [];
  if (to === undefined || step?.mark === undefined || traitors.includes(to)) return [];
  const named = traitors.filter((name) => mentions(sentence, name) && (TRAITOR.test(sentence) || /\D/.test(name)));
  const values = [...step.arguments, ...step.bindings.map(({ value }) => value)];
  const isMessage = (value: Datum) => hasForm(value, "record") || (hasForm(value, "variant") && value.arguments);
  const message = values.findLast(isMessage);
  const label = message === undefined ? step.mark : labelMessage(message, () => false);
  return named
    .filter((from) => !letters.some((each) => each.from === from && each.to === to && each.end === state))
    .map((from) => ({ id: `forged ${state} ${from}`, from, to, label, kind: "telling", start: state, end: state }));
}
