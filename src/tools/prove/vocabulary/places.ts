import { hasSortedMailboxes } from "../../../core/base/channel-order.js";
import { present } from "../../../core/base/present.js";
import { isInternal } from "../../../core/contracts/scopes.js";
import { callText } from "../../../core/language/errors/suggested-uses.js";
import type { Process, Type } from "../../../core/model/ir.js";
import { itemTypes } from "../../../core/model/values/value.js";
import { targetsIn } from "../../../core/model/visit.js";
import { Sort } from "./flow.js";
import { abbreviationsOf, localName } from "./names.js";
import type { Survey } from "./survey.js";
import {
  asOperand,
  type Bound,
  cheapest,
  combinations,
  conditionOf,
  distinct,
  guarded,
  INT,
  isInfinite,
  isNumber,
  isScalar,
  isWithin,
  kindsIn,
  NATURAL,
  type Term,
  termOf,
} from "./term.js";

const MAX_KEYS = 6;
const MAX_PLACES = 160;
/** The cost of a key that is read from the state, as in `token[holder]`. */
const INDIRECTION = 0.4;
/** Stands for the field of another variant. */
const BLANKS: Partial<Record<Type["kind"], string>> = { set: "{}", seq: "[]", bool: "false" };

/** Returns the parts of the state that the binders can name, and their labels, variants and sizes. */
export function placesOf(binders: readonly Bound[], survey: Survey): Term[] {
  const bound = binders.flatMap(({ terms }) => terms).flatMap((term) => new Places([], survey).partsOf(term));
  const names = bound.filter((term) => term.negated === undefined && term.role !== "count" && term.cost === 0);
  const direct = new Places(names, survey).all(binders);
  const pointers = direct
    .filter((term) => isScalar(term) && term.role === undefined && term.cost === 0)
    .map((term) => ({ ...term, cost: INDIRECTION }));
  const indirect = new Places(distinct([...names, ...pointers]), survey).all(binders);
  return cheapest(distinct([...direct, ...indirect.filter(({ cost }) => cost < 2 * INDIRECTION)]), MAX_PLACES);
}

/** Returns the first label, and those that a step goes to. */
function targetsOf({ labels }: Process): ReadonlySet<number> {
  return new Set([0, ...labels.flatMap(({ body }) => targetsIn(body))]);
}

class Places {
  readonly #keys: readonly Term[];
  readonly #survey: Survey;

  constructor(keys: readonly Term[], survey: Survey) {
    this.#keys = keys;
    this.#survey = survey;
  }

  all(binders: readonly Bound[]): Term[] {
    const { model, flow, order } = this.#survey;
    const variables = order.positions(model.variables).flatMap((slot): Term[] => {
      const { name, type, role, scope } = present(model.variables[slot]);
      if ("process" in role || scope !== undefined) return [];
      const isUnordered = hasSortedMailboxes(slot, model);
      return [{ ...termOf(name, type, flow.variable(slot)), role: isUnordered ? "unordered" : undefined }];
    });
    const processes = order.sorted(model.processes).flatMap((process) => this.#ofProcess(process));
    return [...processes, ...variables, ...binders.flatMap(({ terms }) => terms)].flatMap((term) => this.partsOf(term));
  }

  /** Returns the term and the terms inside it. */
  partsOf(term: Term): Term[] {
    const { text, type, sort } = term;
    if (type.kind === "option") {
      const isPresent = conditionOf(`${text} != none`, `${text} == none`, [term]);
      return [isPresent, ...this.partsOf(guarded({ ...term, type: type.of }, isPresent.text))];
    }
    if (type.kind === "set" || type.kind === "seq") {
      const size = termOf(`${type.kind === "set" ? "size" : "len"}(${text})`, NATURAL, sort.key, [term]);
      const isGeneral = type.kind === "set" && this.#survey.isGeneral;
      const isCountable = isGeneral
        ? this.#survey.isWide && type.of.kind === "range" && !isInfinite(type.of)
        : type.kind === "seq" || !isInfinite(type.of);
      const sizes: Term[] = isCountable ? [{ ...size, role: isGeneral ? "total" : "count" }] : [];
      return [term, ...sizes, ...this.#elementsOf(term).flatMap((each) => this.partsOf(each))];
    }
    return [term, ...this.#childrenOf(term).flatMap((each) => this.partsOf(each))];
  }

  #ofProcess(process: Process): Term[] {
    const { model, flow, order } = this.#survey;
    const targets = targetsOf(process);
    const abbreviations = abbreviationsOf(process, targets);
    return this.#membersOf(process).flatMap((member) => {
      const subject = `${member.text} at`;
      const labels = process.labels.map(({ name }, label) => ({
        ...conditionOf(`${subject} ${name}`, `not ${subject} ${name}`, [member]),
        group: { subject, member: name, abbreviations, isUnreachable: !process.mayCrash && !targets.has(label) },
      }));
      const locals = order.positions(model.variables).flatMap((slot) => {
        const variable = present(model.variables[slot]);
        if (!process.locals.includes(slot) || isInternal(variable)) return [];
        const { type } = variable;
        const [text, sort] = [`${member.text}.${localName(variable, process)}`, flow.variable(slot)];
        const isByMember = process.set !== undefined && type.kind === "function";
        return isByMember ? termOf(text, type.value, sort.element, [member]) : termOf(text, type, sort);
      });
      return [...labels, ...locals];
    });
  }

  #membersOf({ name, set }: Process): Term[] {
    if (set === undefined) return [termOf(name, INT, new Sort())];
    const index = this.#survey.indices.find((each) => each.set === this.#survey.textOf(set));
    if (index === undefined) return [];
    const isWholeType = this.#survey.indexOf(index.type, index.sort) !== undefined;
    return this.#keys
      .filter(
        (key) => key.index === index || (isWholeType && key.sort.is(index.sort) && isWithin(key.type, index.type)),
      )
      .filter((key) => key.cost === 0 || key.binders.length === 0)
      .map((key) => termOf(`${name}(${key.text})`, INT, new Sort(), [key]));
  }

  #childrenOf(term: Term): Term[] {
    const { text, type, sort } = term;
    switch (type.kind) {
      case "function": {
        const rotated = this.#rotatedKeys(type.key, sort.key);
        const isRing = this.#survey.hasCursor(sort.key) && isNumber({ type: type.value });
        return [...this.#keysOf(type.key, sort.key), ...rotated].map((key) => ({
          ...termOf(`${text}[${key.text}]`, type.value, sort.element, [term, key]),
          role: isRing ? "cell" : term.role,
        }));
      }
      case "record":
        return this.#survey
          .fieldsOf(type)
          .map(([at, field]) => termOf(`${text}.${field.name}`, field.type, sort.field(at), [term]));
      case "tuple":
        return type.items.map((item, at) => {
          const { name, patterns } = this.#selector(type.items, at);
          return termOf(`(let (${patterns.join(", ")}) = ${text}: ${name})`, item, sort.field(at), [term], 0.1);
        });
      case "variants":
        return type.variants.flatMap(({ name }, at) => this.#ofVariant(term, name, at, type.variants.length === 1));
      default:
        return [];
    }
  }

  #ofVariant(term: Term, variant: string, index: number, isOnly: boolean): Term[] {
    const types = itemTypes(term.type, index);
    if (types.length === 0) {
      const group = isScalar(term) ? { subject: `${term.text} in`, member: variant } : undefined;
      return [{ ...conditionOf(`${term.text} == ${variant}`, `${term.text} != ${variant}`, [term]), group }];
    }
    const match = (patterns: readonly string[], value: string, otherwise: string): string =>
      `(match ${term.text} { ${callText(variant, patterns)}: ${value}${isOnly ? "" : `, _: ${otherwise}`} })`;
    const tests = isOnly ? [] : [match(this.#selector(types, -1).patterns, "true", "false")];
    const fields = types.map((type, at) => {
      const { name, patterns } = this.#selector(types, at);
      const text = match(patterns, name, isNumber({ type }) ? "0" : (BLANKS[type.kind] ?? "none"));
      return guarded(termOf(text, type, term.sort.field(at, index), [term]), ...tests);
    });
    return [...tests.map((test) => conditionOf(test, `not ${test}`, [term])), ...fields];
  }

  /** Returns patterns for the items, which bind only one of them. */
  #selector(items: readonly Type[], selected: number) {
    const name = this.#survey.freshName(["item"]);
    return { name, patterns: items.map((_, at) => (at === selected ? name : "_")) };
  }

  #elementsOf(sequence: Term): Term[] {
    const { text, type, sort, role } = sequence;
    if (type.kind !== "seq" || role === "unordered") return [];
    return this.#keys
      .filter((key) => key.role === "position" && key.sort.is(sort.key))
      .map((key) => {
        const element = termOf(`${text}[${key.text}]`, type.of, sort.element, [sequence, key]);
        return key.sequence === text ? element : guarded(element, `${key.text} <= len(${text})`);
      });
  }

  #keysOf(type: Type, sort: Sort): Term[] {
    const whole = this.#keys.filter((key) => key.sort.is(sort) && isWithin(key.type, type)).slice(0, MAX_KEYS);
    if (type.kind === "option") return [...this.#keysOf(type.of, sort), termOf("none", type, sort)];
    const members = kindsIn(type).flatMap(({ name, of }, at) =>
      of === undefined
        ? termOf(name, type, sort)
        : this.#keysOf(of, sort.field(0, at)).map((key) => termOf(`${name}(${key.text})`, type, sort, [key])),
    );
    if (type.kind !== "tuple") return [...whole, ...members];
    const items = type.items.map((item, at) => this.#keysOf(item, sort.field(at)));
    const tuples = combinations(items, MAX_KEYS ** 2);
    return [...whole, ...tuples.map((keys) => termOf(keys.map(({ text }) => text).join(", "), type, sort, keys))];
  }

  /** Returns the keys of a ring, counted from a variable: `(head + p) mod K`. */
  #rotatedKeys(type: Type, sort: Sort): Term[] {
    const distance = this.#keys.find((key) => key.index?.sort.is(sort));
    if (type.kind !== "range" || distance === undefined) return [];
    return [...sort.moduli].flatMap((modulus) =>
      this.#keys
        .filter((start) => start.binders.length === 0 && isNumber(start) && start.sort.moduli.has(modulus))
        .map((start) => {
          const shift = type.low * (isWithin(start.type, type) ? 2 : 1);
          const sum = `${start.text} + ${distance.text}${shift === 0 ? "" : ` - ${shift}`}`;
          const text = `(${sum}) mod ${asOperand(modulus)}${type.low === 0 ? "" : ` + ${type.low}`}`;
          return { ...termOf(text, type, sort, [start, distance]), cost: 0.1 };
        }),
    );
  }
}
