import type { Random } from "../../../support/mutations.js";
import {
  type Branch,
  type Channel,
  MEMBERS,
  type Message,
  type Program,
  type Run,
  type Step,
  type World,
} from "./oracle.js";

/* Draws a timed spec. Each phrase has its text, and its meaning for the oracle. */

interface Term<T> {
  readonly text: string;
  value(branch: Branch): T;
}

interface Code {
  readonly text: string;
  readonly run: Run;
}

/** The instants that a step can read and assign, and whether it has the parameter `i`. */
interface Scope {
  readonly cells: readonly string[];
  readonly names: readonly string[];
  readonly hasMember: boolean;
}

const GLOBALS = ["a", "b", "r.at"];
const LOCALS = ["mine", "limit", "since"];
const COMPARISONS: Readonly<Record<string, (one: number, other: number) => boolean>> = {
  "<": (one, other) => one < other,
  "<=": (one, other) => one <= other,
  ">": (one, other) => one > other,
  ">=": (one, other) => one >= other,
  "==": (one, other) => one === other,
  "!=": (one, other) => one !== other,
};

const keyOf = (cell: string, { names }: Branch) =>
  LOCALS.includes(cell) ? `${cell}${names.i}` : cell.replace("[i]", `${names.i}`);
const read = (cell: string): Term<number> => ({ text: cell, value: (at) => at.world.cells[keyOf(cell, at)] as number });
const changed = (at: Branch, change: Partial<World>): Branch => ({ ...at, world: { ...at.world, ...change } });
const put = (at: Branch, cell: string, value: number | null) =>
  changed(at, { cells: { ...at.world.cells, [keyOf(cell, at)]: value } });
const assign = (cell: string, term: Term<number | null>): Code => ({
  text: `${cell} := ${term.text}`,
  run: (at) => [put(at, cell, term.value(at))],
});
const when = (test: Term<boolean>): Code => ({ text: `when ${test.text}`, run: (at) => (test.value(at) ? [at] : []) });
const jump = (target: string, text = `goto ${target}`): Code => ({ text, run: (at) => [{ ...at, target }] });
const NOW: Term<number> = { text: "now", value: ({ world }) => world.now };

function inOrder(...parts: readonly Code[]): Code {
  return {
    text: parts.map(({ text }) => text).join("  "),
    run: (start) =>
      parts.reduce<readonly Branch[]>((all, { run }) => all.flatMap((at) => (at.target ? at : run(at))), [start]),
  };
}

function binary<T>(
  text: string,
  one: Term<number>,
  other: Term<number>,
  combine: (one: number, other: number) => T,
): Term<T> {
  return { text, value: (at) => combine(one.value(at), other.value(at)) };
}

class Generator {
  readonly channels: Record<string, Channel>;
  #names = 0;

  constructor(readonly random: Random) {
    this.channels = { w: this.#channel(), x: this.#channel() };
  }

  of<T>(...choices: readonly T[]): T {
    return choices[this.random(choices.length)] as T;
  }

  draw<T>(...choices: readonly (() => T)[]): T {
    return this.of(...choices)();
  }

  #channel(): Channel {
    const [isFifo, isLossy, isDuplicating] = [
      this.of(true, false),
      this.of(true, false, false),
      this.of(true, false, false),
    ];
    return { isFifo, isLossy, isDuplicating, max: this.of(1, 2, 2, undefined), delay: this.of(1, 2, 3, undefined) };
  }

  duration(): Term<number> {
    const value = this.of(0, 1, 1, 2, 3);
    return this.of({ text: `${value}`, value: () => value }, { text: `${value}`, value: () => value }, read("n"));
  }

  moved(base: Term<number>): Term<number> {
    const by = this.duration();
    return this.of(
      base,
      binary(`${base.text} + ${by.text}`, base, by, (t, d) => t + d),
      binary(`${base.text} - ${by.text}`, base, by, (t, d) => t - d),
    );
  }

  stored({ cells, names }: Scope): Term<number> {
    const named = names.map((name): Term<number> => ({ text: name, value: (at) => at.names[name] as number }));
    return this.of(...cells.map(read), ...named, ...named);
  }

  extreme(name: "min" | "max", one: Term<number>, other: Term<number>): Term<number> {
    return binary(`${name}(${one.text}, ${other.text})`, one, other, Math[name]);
  }

  instant(scope: Scope): Term<number> {
    return this.draw(
      () => this.moved(NOW),
      () => this.moved(NOW),
      () => this.stored(scope),
      () => this.of(this.stored(scope), this.moved(this.stored(scope))),
      () => this.moved(this.extreme("max", this.stored(scope), this.moved(NOW))),
      () => this.extreme(this.of("min", "max"), this.stored(scope), this.of(this.stored(scope), this.moved(NOW))),
    );
  }

  test(scope: Scope): Term<boolean> {
    const sign = this.of(...Object.keys(COMPARISONS), ">=", ">=");
    const compare = (one: Term<number>, other: Term<number>) =>
      binary(`${one.text} ${sign} ${other.text}`, one, other, COMPARISONS[sign] as () => boolean);
    const minus = (one: Term<number>, other: Term<number>) =>
      binary(`${one.text} - ${other.text}`, one, other, (t, u) => t - u);
    const back = this.of(1, 2, 3);
    const isRecent = (t: number, { world }: Branch) => t > world.now - back;
    const label = this.of("first", "third");
    return this.draw<Term<boolean>>(
      () => compare(this.moved(NOW), this.moved(this.stored(scope))),
      () => compare(this.moved(this.instant(scope)), this.moved(NOW)),
      () => compare(this.moved(minus(NOW, this.stored(scope))), this.duration()),
      () => compare(this.duration(), minus(this.stored(scope), NOW)),
      () => compare(read("n"), this.duration()),
      () => ({
        text: `(exists j in Id: P(j) at ${label})`,
        value: ({ world }) => Object.values(world.labels).includes(label),
      }),
      () => ({
        text: `(exists t in q: t > now - ${back})`,
        value: (at) => at.world.queue.some((t) => isRecent(t, at)),
      }),
      () => ({ text: "len(w) < 1", value: ({ world }) => world.boxes.w?.length === 0 }),
      () => ({
        text: `sum(1 for Ping(t) in w when t > now - ${back}) == 1`,
        value: (at) => at.world.boxes.w?.filter((m) => m.kind === "Ping" && isRecent(m.at, at)).length === 1,
      }),
      () => {
        const inner = compare(NOW, this.moved(read("o")));
        return { text: `(o != none and ${inner.text})`, value: (at) => at.world.cells.o !== null && inner.value(at) };
      },
    );
  }

  send(scope: Scope, box: string, key = "i"): Code {
    const [kind, term] = [this.of("Ping", "Ping", "Pong"), this.instant(scope)] as const;
    const { max = Infinity } = this.channels[box] as Channel;
    return {
      text: `send ${kind === "Ping" ? `Ping(${term.text})` : kind} to ${box === "x" ? `x[${key}]` : box}`,
      run(at) {
        const name = box === "x" ? `x${at.names[key]}` : box;
        const old = at.world.boxes[name] ?? [];
        const message = { kind, at: kind === "Ping" ? term.value(at) : 0, sent: at.world.now } as Message;
        return old.length >= max ? [] : [changed(at, { boxes: { ...at.world.boxes, [name]: [...old, message] } })];
      },
    };
  }

  receive(scope: Scope, box: string, depth: number): Code {
    const [kind, name] = [this.of("Ping", "Ping", "Pong"), `m${this.#names++}`];
    const { isFifo, isDuplicating, delay = Infinity } = this.channels[box] as Channel;
    const run: Run = (at) => {
      const key = box === "x" ? `x${at.names.i}` : box;
      const old = at.world.boxes[key] ?? [];
      return old.slice(0, isFifo ? 1 : undefined).flatMap((message, index) => {
        if (message.kind !== kind) return [];
        const hasOverdue = at.hasOverdue || at.world.now - message.sent >= delay;
        const kept = { ...at, names: { ...at.names, [name]: message.at }, hasReceived: true, hasOverdue };
        const removed = changed(kept, { boxes: { ...at.world.boxes, [key]: old.toSpliced(index, 1) } });
        return isDuplicating ? [removed, kept] : [removed];
      });
    };
    const text = `receive ${kind === "Ping" ? `Ping(${name})` : kind} from ${box === "x" ? "x[i]" : box}`;
    return inOrder(
      { text, run },
      this.block({ ...scope, names: kind === "Ping" ? [...scope.names, name] : scope.names }, depth),
    );
  }

  statement(scope: Scope, depth: number): Code {
    const limit = this.of(1, 2);
    const simple: (() => Code)[] = [
      () => when(this.test(scope)),
      () => assign(this.of(...scope.cells.filter((cell) => cell !== "limit")), this.instant(scope)),
      () => assign(this.of(...scope.cells.filter((cell) => cell !== "limit")), this.moved(NOW)),
      () => assign("o", this.of<Term<number | null>>(this.instant(scope), { text: "none", value: () => null })),
      () => assign("n", { text: "(n + 1) mod 3", value: (at) => (read("n").value(at) + 1) % 3 }),
      () => this.send(scope, scope.hasMember ? this.of("w", "x") : "w"),
      () =>
        this.draw<Code>(
          () => {
            const t = this.stored(scope);
            return assign("n", {
              text: `max(0, min(now - ${t.text}, ${limit}))`,
              value: (at) => Math.max(0, Math.min(at.world.now - t.value(at), limit)),
            });
          },
          () => {
            const t = this.instant(scope);
            return { text: `r := r with {at: ${t.text}}`, run: (at) => [put(at, "r.at", t.value(at))] };
          },
          () => {
            const t = this.instant(scope);
            const run: Run = (at) => [changed(at, { queue: [...at.world.queue.slice(-1), t.value(at)] })];
            return { text: `q := append(if len(q) == 2 then tail(q) else q, ${t.text})`, run };
          },
          () => {
            const key = `k${this.#names++}`;
            const send = this.send(scope, "x", key);
            const each = MEMBERS.map(
              (k): Code => ({ text: "", run: (at) => send.run({ ...at, names: { ...at.names, [key]: k } }) }),
            );
            return { text: `for ${key} in Id { ${send.text} }`, run: inOrder(...each).run };
          },
        ),
    ];
    const nested: (() => Code)[] = [
      () => {
        const [test, then, otherwise] = [this.test(scope), this.block(scope, depth - 1), this.block(scope, depth - 1)];
        return {
          text: `if ${test.text} { ${then.text} } else { ${otherwise.text} }`,
          run: (at) => (test.value(at) ? then : otherwise).run(at),
        };
      },
      () => {
        const [one, other] = [this.opening(scope, depth - 1), this.block(scope, depth - 1)];
        return { text: `either { ${one.text} } or { ${other.text} }`, run: (at) => [...one.run(at), ...other.run(at)] };
      },
    ];
    return this.draw(...simple, ...(depth > 0 ? nested : []));
  }

  block(scope: Scope, depth: number): Code {
    return inOrder(...Array.from({ length: this.of(1, 2) }, () => this.statement(scope, depth)));
  }

  opening(scope: Scope, depth: number): Code {
    return this.receive(scope, scope.hasMember ? this.of("w", "x") : "w", depth);
  }

  /** Only a step that need not receive has a bound. */
  step(scope: Scope, end: Code[] = []): Code & Step & { readonly head: string } {
    const isReceiving = this.of(true, false, false, false);
    const within = isReceiving ? undefined : this.of(undefined, 1, 2, 3);
    const body = isReceiving ? this.opening(scope, 1) : inOrder(this.statement(scope, 0), this.block(scope, 1));
    return { ...inOrder(body, ...end), within, head: within === undefined ? "" : ` within ${within}` };
  }
}

/** With `symmetric`, the text differs only in the type `Id`. */
export function drawSpec(random: Random): { text(id?: string): string; readonly program: Program } {
  const g = new Generator(random);
  const global: Scope = { cells: GLOBALS, names: [], hasMember: false };
  const member: Scope = { cells: [...GLOBALS, "f[i]"], names: [], hasMember: true };
  const own: Scope = { ...member, cells: ["a", "f[i]", "mine", "mine"] };
  const called: Scope = { ...member, cells: ["b", "limit", "since"] };
  const actions = [global, global, member].map((scope, at) => ({
    ...g.step(scope),
    name: `A${at}`,
    hasParameter: scope.hasMember,
  }));
  const probe = { ...when(g.test(global)), name: "Probe", hasParameter: false, within: undefined, head: "" };
  const argument = g.instant(own);
  const call: Code = {
    text: `pause(i, ${argument.text})`,
    run: (at) => [{ ...put(put(at, "limit", argument.value(at)), "since", at.world.now), target: "enter" }],
  };
  const steps = {
    first: g.step(own, [jump("second", "")]),
    second: g.step(own, [call]),
    enter: g.step(called, [jump("leave", "")]),
    leave: g.step(called, [jump("third", "")]),
    third: g.step(own, [g.of(jump("first"), jump("first"), jump("done"))]),
  };
  const within = g.of(undefined, 1, 2);
  const crash = g.of(undefined, inOrder(assign("mine", g.moved(NOW)), jump("first")));
  const labels = Object.fromEntries(
    Object.entries(steps).map(([name, each]) => [name, { ...each, within: each.within ?? within }]),
  );
  const optionsOf = ({ max, isFifo, isLossy, isDuplicating, delay }: Channel) =>
    [
      max ? ` max ${max}` : "",
      isFifo && "fifo",
      isLossy && "lossy",
      isDuplicating && "duplicating",
      delay && `delay ${delay}`,
    ]
      .filter((each, at) => at === 0 || each)
      .join(", ");
  const lines = (...names: (keyof typeof steps)[]) =>
    names.map((name) => `  ${name}${steps[name].head}: ${steps[name].text}`).join("\n");
  const text = (id = "1..2") => `spec Random
type Id = ${id}
type Msg = Ping(at: time) | Pong
var n: 0..2 = 1
var a: time = now
var b: time = now + 1
var o: time? = none
var r: {at: time, flag: bool} = {at: now - 1, flag: true}
var f: Id -> time = [_: now + 2]
var q: seq of time max 2 = []
channel w of Msg${optionsOf(g.channels.w as Channel)}
channel x: Id of Msg${optionsOf(g.channels.x as Channel)}
${[...actions, probe].map((each) => `action ${each.name}${each.hasParameter ? "(i in Id)" : ""}${each.head} { ${each.text} }`).join("\n")}
procedure pause(i: Id, limit: time) {
  var since: time = now
${lines("enter", "leave")}
}
process P(i in Id)${within ? ` within ${within}` : ""} {
  var mine: time = now
${lines("first", "second", "third")}
${crash ? `  on crash { ${crash.text} }` : ""}
}
done when true
`;
  const cells = { n: 1, a: 0, b: 1, o: null, "r.at": -1, f1: 2, f2: 2, mine1: 0, mine2: 0 };
  const start = {
    now: 0,
    cells,
    queue: [],
    boxes: { w: [], x1: [], x2: [] },
    labels: { 1: "first", 2: "first" },
    enabledSince: {},
  };
  return { text, program: { start, channels: g.channels, actions: [...actions, probe], labels, crash: crash?.run } };
}
