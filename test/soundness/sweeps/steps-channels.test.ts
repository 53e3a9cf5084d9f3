import { test } from "vitest";
import { forPairs, type Row, sweep, titled } from "./steps-sweep.js";
import { bits, named, range, sampleOf, setOf, type Type } from "./steps-types-oracle.js";
import {
  compare,
  isSame,
  itemsOf,
  mapping,
  nth,
  type State,
  seq,
  type Value,
  valueAt,
  withEntry,
} from "./steps-values-oracle.js";

/* Sending, receiving and losing, for each kind of channel. */

type Mail = State & { readonly x: Value; readonly k: number };

const MAX = 3;
const KEYS = [1, 2];

/** The messages of a mailbox, as indices of samples. */
const CONTENTS = [[], [1], [2, 0], [1, 1], [1, 0, 1], [3, 2, 2], [0, 1, 3]];

function channelOf(name: string, options: string, hasKeys: boolean) {
  const [isFifo, isBounded] = [options.includes("fifo"), options.includes("max")];
  const mailboxOf = (messages: readonly Value[]) => seq(isFifo ? messages : messages.toSorted(compare));
  const read = ({ [name]: whole = null }: State, key: number) => itemsOf(hasKeys ? valueAt(whole, key) : whole);
  const write = ({ [name]: whole = null }: State, key: number, messages: readonly Value[]) => ({
    [name]: hasKeys ? withEntry(whole, key, mailboxOf(messages)) : mailboxOf(messages),
  });
  /** Of equal neighbours, only the first is a choice. */
  const removals = (state: State, key: number) =>
    read(state, key).flatMap((x, at, all) =>
      at > 0 && isSame(x, nth(all, at - 1)) ? [] : [{ x, rest: write(state, key, all.toSpliced(at, 1)) }],
    );
  const send = (state: Mail) => {
    const messages = read(state, state.k);
    return isBounded && messages.length === MAX ? [] : write(state, state.k, [...messages, state.x]);
  };
  const receive = (state: Mail) =>
    removals(state, state.k)
      .slice(0, isFifo ? 1 : MAX)
      .flatMap(({ x, rest }) => [{ x, ...rest }, ...(options.includes("duplicating") ? [{ x }] : [])]);
  const lose = (state: Mail) =>
    KEYS.slice(0, hasKeys ? 2 : 1)
      .flatMap((key) => removals(state, key).sort((one, other) => compare(one.x, other.x)))
      .map(({ rest }) => rest);

  const [mailbox, declaration] = [
    hasKeys ? `${name}[k]` : name,
    `channel ${name}${hasKeys ? ": 1..2" : ""} of E ${options}`,
  ];
  const isLossy = options.includes("lossy");
  const rows: Row<Mail>[] = [
    [`send x to ${mailbox}`, send],
    // After an assignment, the step already has its copy of the state.
    [`${hasKeys ? "" : "k := k  "}receive m from ${mailbox}  x := m`, receive],
  ];
  const holding = (messages: readonly Value[]) =>
    hasKeys
      ? mapping(KEYS.map((key) => [key, mailboxOf(key === 1 ? messages.slice(1) : messages)]))
      : mailboxOf(messages);
  const losses: Row<Mail>[] = isLossy ? [[declaration, lose]] : [];
  return { name, rows, losses, holding, declaration: isLossy ? "" : declaration };
}

const OPTIONS = ["", ", fifo", ", lossy, duplicating", ", fifo, lossy, duplicating"];
const CHANNELS = forPairs(["", `max ${MAX}`], OPTIONS, (max, options, turn) =>
  channelOf(`${max ? "bounded" : "unbounded"}${turn}`, max + options, turn % 2 === 0),
);

test.each(titled<[Type]>([[bits(2)], [bits(20)], [bits(33)], [bits(64)], [bits(65)], [setOf(range(1, 4))]]))(
  "messages of %s",
  (_, type) => {
    const states = forPairs(CONTENTS, type.samples.slice(0, 4), (indices, x, turn) => {
      const messages = indices.map((at) => sampleOf(type, at));
      return {
        ...Object.fromEntries(CHANNELS.map(({ name, holding }) => [name, holding(messages)])),
        x,
        k: nth([2, 1, 2, 2, 0], turn % 5),
      };
    });
    sweep({
      variables: { x: named("E", type), k: range(0, 2) },
      declarations: CHANNELS.map(({ declaration }) => declaration).join("\n"),
      rows: [...CHANNELS.flatMap(({ rows }) => rows), ...CHANNELS.flatMap(({ losses }) => losses)],
      states,
    });
  },
);
