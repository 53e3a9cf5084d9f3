import { present } from "../../../core/base/present.js";
import { MAX_INITIAL, placesAt } from "../../../core/language/flow/places.js";
import { type Site, siteOfSlot } from "../../../core/language/flow/sites.js";
import { Traversal, type Visit } from "../../../core/language/flow/traversal.js";
import type { StampFamily } from "../../../core/language/model.js";
import { type Builder, blockOf, type Callable } from "../../../core/model/build/terms.js";
import { type Access, type Block, componentsOf, type Expr, type Statement } from "../../../core/model/ir.js";
import { INT } from "../../../core/model/terms.js";
import { lookUpIn, plansFor, planTypeOf } from "./plans.js";
import { sortMailboxes } from "./sort-mailboxes.js";
import { SHARED, STAMPS, TABLE, Tables } from "./tables.js";

/** The definitions for one variable, or for each member's part of a local. With owners, both take the member last. */
interface Holder {
  readonly slot: number;
  readonly members: Expr | undefined;
  /** From the value. */
  readonly collect: Callable;
  /** From the value, and then all stamps and a table, or with owners a plan. */
  readonly renumber: Callable;
}

/** Writes the statements that renumber one family. With owners, a collected stamp is a pair: owner and number. */
export class Renumbering {
  readonly #tables: Tables;
  readonly #traversal: Traversal;
  readonly #holders: readonly Holder[];
  /** Returns the stamps of the state that are above the anchor. */
  readonly #stamps: Callable;
  /** Present with owners. From all stamps, returns the set of all plans. */
  readonly #plans: Callable | undefined;

  /** @param isLifting see `Tables` */
  constructor(
    readonly t: Builder,
    readonly family: StampFamily,
    isLifting = false,
  ) {
    this.#tables = new Tables(t, family, isLifting);
    this.#traversal = new Traversal(t);
    this.#holders = family.slots.map((slot) => this.#holderOf(slot));
    this.#stamps = t.define([], () => this.#collectAll(), { isOutlined: true });
    this.#plans = family.owners && t.define([this.#stamps().type], (pairs) => plansFor(pairs, this.#tables), SHARED);
  }

  statements(): Block {
    const { t } = this;
    const assign = (...given: Expr[]): Block => [
      ...this.#holders.map((holder) => this.#assign(holder, given)),
      ...sortMailboxes(this.family, t),
    ];
    return blockOf((out) => {
      const all = t.bind(this.#stamps(), out);
      const [binder, choice] = t.each(this.#choicesFor(all));
      const pick = (body: Block): Statement => t.statement("pick", { binders: [binder], body });
      if (this.#plans) out.push(pick([t.branch(t.isEmpty(choice), [], assign(choice))]));
      else out.push(t.branch(this.#tables.mayMove(all), [pick(assign(all, choice))]));
    });
  }

  /** True before `statements` if a wide gap has shrunk, so that they guess its size. */
  mustGuess(): Expr {
    const { t } = this;
    return t.less(t.number(1), t.size(this.#choicesFor(this.#stamps())));
  }

  /** Gives the variant an error if an overflow may be near. */
  assertSmall(): Statement {
    const { t } = this;
    const condition = t.quantify("forall", this.#stamps(), (each) =>
      t.all([
        t.atMost(t.number(-MAX_INITIAL), this.#numberOf(each)),
        t.atMost(this.#numberOf(each), t.number(MAX_INITIAL)),
      ]),
    );
    return t.statement("assert", { condition, message: "an initial number is too large to be renumbered" });
  }

  #choicesFor(stamps: Expr): Expr {
    return (this.#plans ?? this.#tables.of)(stamps);
  }

  #holderOf(slot: number): Holder {
    const { t, family } = this;
    const { role, type: whole } = present(t.variables[slot]);
    const members = role.kind === "local" ? t.model.processes[role.process]?.set : undefined;
    const type = members && whole.kind === "function" ? whole.value : whole;
    const places = members ? placesAt(family.places[slot], 1) : family.places[slot];
    const ofMember = members && family.owners ? [present(componentsOf(members.type)[0])] : [];
    const siteOf = (member: Expr | undefined): Site<Expr> =>
      member ? this.#traversal.siteAt(siteOfSlot(slot), member.type, member) : siteOfSlot(slot);
    const collect = t.define(
      [type, ...ofMember],
      (value, member) => {
        const all = this.#traversal.collect(value, places, siteOf(member), (stamp, site) =>
          family.owners ? t.tuple(this.#ownerAt(site), t.check(stamp, INT)) : t.check(stamp, INT),
        );
        const above = t.filter(all, (each) => this.#tables.isStamp(this.#numberOf(each)));
        return t.check(above, all.type);
      },
      SHARED,
    );
    const mapped = (value: Expr, member: Expr | undefined, visit: Visit): Expr =>
      this.#traversal.map(value, places, siteOf(member), visit);
    const byTable: Callable = (value, stamps, table) =>
      mapped(value, undefined, (old) => this.#tables.lookUp(old, stamps, table));
    const byPlan: Callable = (value, plan, member) =>
      mapped(value, member, (old, site) => lookUpIn(plan, this.#ownerAt(site), old, t));
    const renumber = family.owners
      ? t.define([type, planTypeOf(present(componentsOf(collect().type)[0])), ...ofMember], byPlan, SHARED)
      : t.define([type, STAMPS, TABLE], byTable, SHARED);
    return { slot, members, collect, renumber };
  }

  #ownerAt({ path, atoms }: Site<Expr>): Expr {
    const { t } = this;
    const parts = present(this.family.owners?.get(path)).map((atom) => present(atoms.get(atom)));
    const widened = parts.map((part) => (part.type.kind === "range" ? t.check(part, INT) : part));
    return widened.length === 1 ? present(widened[0]) : t.tuple(...widened);
  }

  #numberOf(collected: Expr): Expr {
    return this.family.owners ? this.t.field(collected, 1) : collected;
  }

  #collectAll(): Expr {
    const { t } = this;
    const sets = this.#holders.map(({ slot, members, collect }) => {
      const whole = t.place({ slot, path: [] });
      return members
        ? this.#traversal.unite(t.renamed(members), (key) => collect(t.apply(whole, key), ...this.#ifOwned(key)))
        : collect(whole);
    });
    return t.join("union", ...sets);
  }

  #ifOwned(member: Expr): Expr[] {
    return this.family.owners ? [member] : [];
  }

  #assign({ slot, members, renumber }: Holder, given: readonly Expr[]): Statement {
    const { t } = this;
    const assignAt = (path: readonly Access[], ...member: Expr[]) =>
      t.statement("assign", { slot, path, value: renumber(t.place({ slot, path }), ...given, ...member) });
    if (members === undefined) return assignAt([]);
    const [binder, key] = t.each(t.renamed(members));
    return t.statement("for", {
      binders: [binder],
      body: [assignAt([{ kind: "key", key, span: t.span }], ...this.#ifOwned(key))],
    });
  }
}
