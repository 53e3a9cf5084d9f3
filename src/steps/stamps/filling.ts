import { present } from "../../base/present.js";
import { Frame } from "../../typed/interpreter/semantics/frame.js";
import { programOf } from "../../typed/interpreter/semantics/program.js";
import { eachBranch } from "../../typed/interpreter/semantics/successors.js";
import type { Channel } from "../../typed/ir/ir.js";
import { asProduct, asSequence, entriesOf, keysOf, same, type Value } from "../../typed/values/value.js";
import type { Model } from "../model.js";
import { sampleStarts } from "./endless.js";
import { fieldTypesOf, isUnbounded } from "./shapes.js";

/* Channels that grow for ever. Walks only choose the channels, so a wrong choice costs a verdict but makes none wrong. */

const WALKS = { count: 8, length: 160 };
const LONG = 6;

type Walk = readonly (readonly Value[])[];

function mailboxesOf({ slot, key }: Channel, values: readonly Value[]): readonly (readonly Value[])[] {
  const whole = present(values[slot]);
  if (key === undefined) return [asSequence(whole).toArray()];
  const table = entriesOf(whole);
  return keysOf(table).map((each) => asSequence(present(table.get(each))).toArray());
}

/** Returns random walks. Each neglects one mailbox of each channel, as long as it can. */
function walksOf(model: Model): readonly Walk[] {
  const program = programOf(model);
  const starts = sampleStarts(program);
  let seed = 12345;
  const below = (limit: number): number => {
    seed = (seed * 48271) % 2147483647;
    return seed % limit;
  };
  return Array.from({ length: starts.length && WALKS.count }, (_, run) => {
    const chosen = model.channels.map((channel, at) => (at === run % model.channels.length ? channel : undefined));
    let neglected: number | undefined;
    const walk = [present(starts[below(starts.length)])];
    while (walk.length < WALKS.length) {
      const now = present(walk.at(-1));
      const sizesIn = (values: readonly Value[]) =>
        chosen.flatMap((each) => (each ? mailboxesOf(each, values) : [])).map(({ length }) => length);
      const sizes = sizesIn(now);
      const filled = [...sizes.keys()].filter((at) => present(sizes[at]) > 0);
      if (filled.length > 0 && (neglected === undefined || sizes[neglected] === 0))
        neglected = filled[below(filled.length)];
      const ends: (readonly Value[])[] = [];
      const end = ({ values }: Frame): boolean =>
        (values.every((each, at) => same(each, now[at] ?? null)) ? 0 : ends.push(values)) < 64;
      eachBranch(model, new Frame(program, now), { end, fault: () => true });
      const isNeglecting = (values: readonly Value[]) =>
        neglected === undefined || present(sizesIn(values)[neglected]) >= present(sizes[neglected]);
      const hasEnded = (values: readonly Value[]) =>
        model.processes.some(({ pc, labels, parameter }) => {
          const count = (state: readonly Value[]) =>
            (parameter
              ? [...keysOf(entriesOf(present(state[pc])))].map((key) => entriesOf(present(state[pc])).get(key) ?? null)
              : [state[pc] ?? null]
            ).filter((label) => label !== null && asProduct(label).shape.index === labels.length - 1).length;
          return count(values) > count(now);
        });
      let next: readonly Value[] | undefined;
      for (let tries = 0; tries < 12 && ends.length > 0; tries++) {
        next = present(ends[below(ends.length)]);
        if (isNeglecting(next) && !hasEnded(next)) break;
      }
      if (next === undefined) break;
      walk.push(next);
    }
    return walk;
  });
}

function kindOfMessage(message: Value, { message: type }: Channel): number {
  return type.kind === "variants" ? asProduct(message).shape.index : 0;
}

interface Growth {
  /** The channels in which equal messages pile up. */
  readonly repeating: readonly number[];
  /** By channel, the variants of messages whose stamps pile up. */
  readonly piling: ReadonlyMap<number, readonly number[]>;
}

function findGrowth(model: Model, walks: readonly Walk[]): Growth {
  const [repeating, piling] = [[] as number[], new Map<number, readonly number[]>()];
  for (const [index, channel] of model.channels.entries()) {
    if (channel.max !== undefined) continue;
    const long = walks.flatMap((walk) =>
      walk.filter((_, at) => at % 8 === 7).flatMap((values) => mailboxesOf(channel, values)),
    );
    const kinds = channel.message.kind === "variants" ? fieldTypesOf(channel.message) : [[channel.message]];
    const countsOf = (kind: number) =>
      long.map((mailbox) => {
        const all = mailbox.filter((each) => kindOfMessage(each, channel) === kind);
        return {
          all: all.length,
          distinct: all.filter((each, at) => all.findIndex((other) => same(each, other)) === at).length,
        };
      });
    const piled = [...kinds.keys()].filter(
      (kind) => kinds[kind]?.some(isUnbounded) && countsOf(kind).some(({ distinct }) => distinct >= LONG),
    );
    if (piled.length > 0) piling.set(index, channel.fifo ? [...kinds.keys()] : piled);
    const isRepeated = (kind: number) =>
      !piling.get(index)?.includes(kind) &&
      countsOf(kind).some(({ all, distinct }) => all >= LONG && all - distinct >= 3);
    if ([...kinds.keys()].some(isRepeated)) repeating.push(index);
  }
  return { repeating, piling };
}

export function findFillingChannels(model: Model, _effort: number): readonly number[] {
  return model.channels.some(({ max }) => max === undefined) ? findGrowth(model, walksOf(model)).repeating : [];
}
