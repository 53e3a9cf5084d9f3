import { present } from "../../base/present.js";
import type { Access, Block, Expr, Pattern, Statement, Type } from "../../typed/ir/ir.js";
import { INT } from "../lower/context.js";
import { type Builder, blockOf } from "../memory/terms.js";
import type { Places, StampFamily } from "../model.js";
import { type Callable, setOf } from "../monitor/terms.js";
import { MAX_INITIAL, placesAt } from "./places.js";
import { fieldTypesOf } from "./shapes.js";

/** Stands for each gap of `cap` or more. A step moves it by less than `cap`, so it can be recognised afterwards. */
export const WIDE = 1000;

const STAMPS = setOf(INT);
/** The anchor, and then the new number of each stamp above it, in ascending order. */
const TABLE: Type = { kind: "seq", of: INT, max: undefined };
/** The choices of several gaps multiply. A step with more tables than this is an error of the variant. */
const TABLE_COUNT: Type = { kind: "range", low: 0, high: 256 };
/** Each such definition is compiled once for all steps, and keeps its results. */
const SHARED = { isOfMonitor: true } as const;

/** The definitions for one variable, or for each member's part of a local. */
interface Holder {
  readonly slot: number;
  readonly members: Expr | undefined;
  /** From the value. */
  readonly collect: Callable;
  /** From the value, all stamps, and a table. */
  readonly renumber: Callable;
}

/** Writes the statements that renumber one family. */
export class Renumbering {
  readonly #holders: readonly Holder[];
  /** Returns the stamps of the state that are above the anchor. */
  readonly #stamps: Callable;
  readonly #tables: Callable;

  constructor(
    readonly t: Builder,
    readonly family: StampFamily,
  ) {
    this.#holders = family.slots.map((slot) => this.#holderOf(slot));
    this.#stamps = t.define([], () => this.#collectAll(), { isOutlined: true });
    this.#tables = t.define([STAMPS], (stamps) => this.#tablesFor(stamps), SHARED);
  }

  statements(): Block {
    const { t } = this;
    return blockOf((out) => {
      const stamps = t.bind(this.#stamps(), out);
      const [binder, table] = t.each(this.#tables(stamps));
      const body = this.#holders.map((holder) => this.#assign(holder, stamps, table));
      out.push(t.statement("pick", { binders: [binder], body }));
    });
  }

  /** True before `statements` if a wide gap has shrunk, so that they guess its size. */
  mustGuess(): Expr {
    const { t } = this;
    return t.less(t.number(1), t.size(this.#tables(this.#stamps())));
  }

  /** Gives the variant an error if an overflow may be near. */
  assertSmall(): Statement {
    const { t } = this;
    const condition = t.quantify("forall", this.#stamps(), (each) => t.atMost(each, t.number(MAX_INITIAL)));
    return t.statement("assert", { condition, message: "an initial number is too large to be renumbered" });
  }

  #holderOf(slot: number): Holder {
    const { t, family } = this;
    const { role, type: whole } = present(t.variables[slot]);
    const members = role.kind === "local" ? t.model.processes[role.process]?.set : undefined;
    const type = members && whole.kind === "function" ? whole.value : whole;
    const places = members ? placesAt(family.places[slot], 1) : family.places[slot];
    const collect: Callable = (value) =>
      t.check(
        t.filter(this.#collect(value, places), (each) => t.less(t.number(family.anchor), each)),
        STAMPS,
      );
    const renumber: Callable = (value, stamps, table) =>
      this.#map(value, places, (old) => this.#lookUp(old, stamps, table));
    return {
      slot,
      members,
      collect: t.define([type], collect, SHARED),
      renumber: t.define([type, STAMPS, TABLE], renumber, SHARED),
    };
  }

  #collectAll(): Expr {
    const { t } = this;
    const sets = this.#holders.map(({ slot, members, collect }) => {
      const whole = t.place({ slot, path: [] });
      return members ? this.#unite(t.renamed(members), (key) => collect(t.apply(whole, key))) : collect(whole);
    });
    return t.join("union", ...sets);
  }

  /** Returns the set of all tables. There are several only if a wide gap has shrunk. */
  #tablesFor(stamps: Expr): Expr {
    const { t } = this;
    const anchor = t.number(this.family.anchor);
    const first = t.check(t.set(TABLE, t.node("seq", TABLE, { elements: [anchor] })), setOf(TABLE));
    return this.#fold(stamps, first, (tables, stamp) => {
      const below = t.join(
        "union",
        t.set(INT, anchor),
        t.filter(stamps, (each) => t.less(each, stamp)),
      );
      return t.let(this.#minus(stamp, t.builtin("max", INT, below)), (gap) => {
        const [eachTable, table] = t.each(tables);
        const [eachGap, chosen] = t.each(this.#meaningsOf(gap));
        const width = t.if(t.less(chosen, t.number(this.family.cap)), chosen, t.number(WIDE));
        const longer = t.builtin("append", TABLE, table, t.check(t.plus(t.builtin("last", INT, table), width), INT));
        return t.let(t.collect([eachTable, eachGap], longer), (all) =>
          t.let(t.check(t.size(all), TABLE_COUNT), () => all),
        );
      });
    });
  }

  /** Returns the real gaps for which a gap can stand after a step. `cap` means that or more. */
  #meaningsOf(gap: Expr): Expr {
    const { t } = this;
    const surplus = t.number(WIDE - this.family.cap);
    const most = t.builtin("least", INT, gap, t.number(this.family.cap));
    const hasShrunk = t.join("and", t.less(surplus, gap), t.less(gap, t.number(WIDE)));
    return t.interval(t.if(hasShrunk, this.#minus(gap, surplus), most), most);
  }

  #lookUp(old: Expr, stamps: Expr, table: Expr): Expr {
    const { t } = this;
    const index = t.plus(t.size(t.filter(stamps, (each) => t.atMost(each, old))), t.number(1));
    return t.if(t.less(t.number(this.family.anchor), old), t.node("element", INT, { target: table, index }), old);
  }

  #assign({ slot, members, renumber }: Holder, stamps: Expr, table: Expr): Statement {
    const { t } = this;
    const assignAt = (path: readonly Access[]) =>
      t.statement("assign", { slot, path, value: renumber(t.place({ slot, path }), stamps, table) });
    if (members === undefined) return assignAt([]);
    const [binder, key] = t.each(t.renamed(members));
    return t.statement("for", { binders: [binder], body: [assignAt([{ kind: "key", key, span: t.span }])] });
  }

  #minus(left: Expr, right: Expr): Expr {
    return this.t.node("arithmetic", INT, { operator: "-", left, right });
  }

  #fold(set: Expr, initial: Expr, write: (sum: Expr, element: Expr) => Expr): Expr {
    const [binder, element] = this.t.each(set);
    const { binding: accumulator, value } = this.t.name(initial.type);
    return this.t.node("fold", initial.type, { accumulator, initial, binder, body: write(value, element) });
  }

  #unite(set: Expr, write: (element: Expr) => Expr): Expr {
    const [outer, element] = this.t.each(set);
    const [inner, stamp] = this.t.each(write(element));
    return this.t.collect([outer, inner], stamp);
  }

  /** Takes a record, a tuple or a variant apart. */
  #match(
    subject: Expr,
    places: Places,
    result: Type,
    write: (parts: Expr[], ofParts: Places, variant: number) => Expr,
  ): Expr {
    const { type } = subject;
    if (type.kind === "record")
      return write(
        type.fields.map((_, at) => this.t.field(subject, at)),
        places,
        0,
      );
    const isTuple = type.kind !== "variants";
    const arms = fieldTypesOf(type).map((types, variant) => {
      const names = types.map((each) => this.t.name(each));
      const items = names.map((name) => name.pattern);
      const pattern: Pattern = isTuple ? { kind: "tuple", items } : { kind: "variant", variant, arguments: items };
      return {
        pattern,
        body: write(
          names.map(({ value }) => value),
          isTuple ? places : placesAt(places, variant),
          variant,
        ),
      };
    });
    return this.t.node("match", result, { subject, arms });
  }

  #collect(value: Expr, places: Places): Expr {
    const { t } = this;
    const { type } = value;
    if (type.kind === "option")
      return t.if(
        t.equal(value, t.none(type.of)),
        t.set(INT),
        this.#collect(t.node("require", type.of, { operand: value }), places),
      );
    if (places === true) return t.set(INT, value);
    if (type.kind === "set") return this.#unite(value, (each) => this.#collect(each, placesAt(places, 0)));
    if (type.kind === "function")
      return this.#unite(t.keys(value), (key) => this.#collect(t.apply(value, key), placesAt(places, 1)));
    if (type.kind === "seq")
      return this.#unite(t.interval(t.number(1), t.len(value)), (index) =>
        this.#collect(t.node("element", type.of, { target: value, index }), placesAt(places, 0)),
      );
    return this.#match(value, places, setOf(INT), (parts, ofParts) => {
      const sets = parts.flatMap((part, at) =>
        placesAt(ofParts, at) ? this.#collect(part, placesAt(ofParts, at)) : [],
      );
      return sets.length === 0 ? t.set(INT) : t.join("union", ...sets);
    });
  }

  #map(value: Expr, places: Places, renumber: (old: Expr) => Expr): Expr {
    return places ? this.t.check(this.#mapParts(value, places, renumber), value.type) : value;
  }

  #mapParts(value: Expr, places: Places, renumber: (old: Expr) => Expr): Expr {
    const { t } = this;
    const { type } = value;
    const inner = (part: Expr, at: number) => this.#map(part, placesAt(places, at), renumber);
    if (type.kind === "option")
      return t.if(
        t.equal(value, t.none(type.of)),
        value,
        this.#map(t.node("require", type.of, { operand: value }), places, renumber),
      );
    if (places === true) return t.let(value, renumber);
    if (type.kind === "set") return t.map(value, (each) => inner(each, 0));
    if (type.kind === "function") {
      const [binder, key] = t.each(t.keys(value));
      return t.node("function", type, { binders: [binder], body: inner(t.apply(value, key), 1) });
    }
    if (type.kind === "seq")
      return this.#fold(t.interval(t.number(1), t.len(value)), value, (target, index) =>
        t.node("withElement", type, {
          target,
          index,
          value: inner(t.node("element", type.of, { target: value, index }), 0),
        }),
      );
    return this.#match(value, places, type, (parts, ofParts, variant) => {
      const items = parts.map((part, at) => this.#map(part, placesAt(ofParts, at), renumber));
      if (type.kind === "record") return t.node("record", type, { fields: items });
      return type.kind === "tuple" ? t.tuple(...items) : t.node("variant", type, { variant, arguments: items });
    });
  }
}
