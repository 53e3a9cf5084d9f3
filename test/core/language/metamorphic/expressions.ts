import { binder, cases, elementType, isOrdered } from "./binders.js";
import { constant, UP_TO_LIMIT } from "./constants.js";
import { call } from "./definitions.js";
import { type Draw, type Form, type Name, type Process, type Scope, within } from "./draw.js";
import { pathsIn, placeOf } from "./places.js";
import { argumentList, byChange, join, shrinkable, type Text, t } from "./text.js";
import {
  BOOL,
  domainOf,
  has,
  isSame,
  isScalar,
  NODE,
  NUMBER,
  recordText,
  setOf,
  sizeOf,
  type Type,
  typesIn,
  valuesOf,
  variant,
} from "./types.js";

/* Unless `Draw.mayFail`, an expression always has a value, which is in its type. It needs no further parentheses. */

/** Repeats the nearer names, so that they are drawn more often. */
function namesIn(d: Draw, { names, locals = [], loop }: Scope): readonly Name[] {
  return [...d.variables, ...locals, ...names, ...names, ...names.slice(-1), ...(loop ? [loop.variable] : [])];
}

/** Draws one of the types that occur in a scope. */
export function typeIn(d: Draw, scope: Scope, isWanted = (_: Type) => true): Type {
  const types = namesIn(d, scope)
    .flatMap(({ type }) => typesIn(type))
    .filter(isWanted);
  return types.length === 0 ? NUMBER : d.oneOf(types);
}

/** Draws a place of any type. */
export function anyPlace(d: Draw, scope: Scope, names = namesIn(d, scope)): Pick<Name, "text" | "type"> {
  const path = d.oneOf(pathsIn(d, scope, names));
  return { type: path.type, text: placeOf(d, path, scope, (key) => leaf(d, key, scope, -1)).text };
}

export function expression(d: Draw, type: Type, scope: Scope, depth: number): Text {
  const simple = leaf(d, type, scope, depth);
  if (depth < 0 || (depth === 0 && type !== BOOL) || (type !== BOOL && d.isOneIn(4))) return simple;
  const alternatives = [simple];
  const of = (wanted: Type, ...names: readonly Name[]) => {
    const part = expression(d, wanted, within(scope, ...names), depth - 1);
    if (names.length === 0 && isSame(wanted, type)) alternatives.push(part);
    return part;
  };
  const over = (use: (binder: Text, names: readonly Name[]) => Text, element?: Type) => {
    const { text, names } = binder(d, scope, depth - 1, element);
    return use(text, names);
  };
  const parts = { d, scope, depth, of, over };
  const forms = depth === 0 ? atoms(parts) : [...ownForms(type, parts), ...sharedForms(type, parts)];
  return shrinkable(d.form(...forms), ...alternatives);
}

interface Parts {
  readonly d: Draw;
  readonly scope: Scope;
  readonly depth: number;
  /** Draws an operand, which may use further names. */
  readonly of: (type: Type, ...names: readonly Name[]) => Text;
  readonly over: (use: (binder: Text, names: readonly Name[]) => Text, element?: Type) => Text;
}

function leaf(d: Draw, type: Type, scope: Scope, depth: number): Text {
  const paths = pathsIn(d, scope, namesIn(d, scope)).filter(
    (path) => isSame(path.type, type) && (depth > -2 || path.keys.length === 0),
  );
  const of = (part: Type, ...names: readonly Name[]) => leaf(d, part, within(scope, ...names), Math.min(depth, 0) - 1);
  const isNameless = type.kind === "generic" || (type.kind === "node" && d.isSymmetric);
  if (paths.length > 0 && (isNameless || !d.isOneIn(4))) return placeOf(d, d.oneOf(paths), scope, of).text;
  if (type.kind === "set" && hasSmallDomain(d, type.of) && d.isOneIn(2))
    return type.of === NUMBER && !d.isOneIn(3) ? UP_TO_LIMIT : domainOf(d, type.of);
  return construct(d, type, of);
}

function hasSmallDomain(d: Draw, type: Type): boolean {
  return !has(type, "generic") && sizeOf(d, type) <= 7;
}

/** Builds a value from its parts. */
function construct(d: Draw, type: Type, of: Parts["of"]): Text {
  switch (type.kind) {
    case "option":
      return t`(if ${of(BOOL)} then ${of(type.of)} else none)`;
    case "set":
      return t`{${join(d.several(1, 2, () => of(type.of)))}}`;
    case "seq":
      return t`[${join(d.several(1, 2, () => of(type.of)))}]`;
    case "record":
      return recordText(d, type, of(type.first), of(type.second));
    case "tuple":
      return t`(${of(type.first)}, ${of(type.second)})`;
    case "function": {
      const key = d.bound(type.first);
      return t`[${key.text} in ${domainOf(d, type.first)}: ${of(type.second, key)}]`;
    }
    case "message":
      return d.isOneIn(2) ? t`${variant(d, "Ask0")}(${of(NODE)})` : t`${variant(d, "Tell0")}(${of(NUMBER)})`;
    default: {
      const value = constant(d, type);
      if (value !== undefined) return value;
      // Only a variable can supply a symmetric value here.
      const variable = d.variable(type);
      d.variables.push(variable);
      return variable.text;
    }
  }
}

function instanceOf({ name, parameters }: Process, of: Parts["of"]): Text {
  return t`${name}${argumentList(parameters.map(({ type }) => of(type)))}`;
}

export function mailboxOf(d: Draw, key: (type: Type) => Text): Text {
  const channel = d.oneOf(d.channels);
  return channel.key === undefined ? channel.name.text : t`${channel.name.text}[${key(channel.key)}]`;
}

function sharedForms(type: Type, { d, scope, depth, of, over }: Parts): readonly Form<Text>[] {
  const bind = (bound: Type, use: (name: Name) => Text) => use(d.bound(bound));
  const element = elementType(d, scope);
  const fold = (x: Name) =>
    over((each, names) => t`(fold ${x.text} = ${of(type)} for ${each}: ${of(type, x, ...names)})`, element);
  const match = () => {
    const subject = anyPlace(d, scope);
    const arms = cases(d, subject.type).map(({ text, names }) => t`${text}: ${of(type, ...names)}`);
    return t`(match ${subject.text} { ${join(arms)} })`;
  };
  const paths = pathsIn(d, scope, namesIn(d, scope));
  const keyed = paths.filter((path) => path.keys.length > 0 && isSame(path.type, type));
  const inner = paths.filter(({ root, type: part }) => isSame(root.type, type) && part !== root.type && !scope.loop);
  const copy = (path = d.oneOf(inner)) => placeOf(d, path, scope, of).update(of(path.type));
  const head = ({ text: s, type: seq }: Name) =>
    t`(let ${s} = ${of(seq)}: if ${s} == [] then ${of(type)} else ${d.oneOf(["head", "last"])}(${s}))`;
  const mayFail = d.mayFail && isScalar(type);
  return [
    ["compound value", !isScalar(type) && 4, () => construct(d, type, of)],
    ["if then else", 2, () => t`(if ${of(BOOL)} then ${of(type)} else ${of(type)})`],
    ["let expression", 1, () => bind(typeIn(d, scope), (x) => t`(let ${x.text} = ${of(x.type)}: ${of(type, x)})`)],
    ["match expression", 1, match],
    ["fold", isOrdered(d, element) && (has(element, "generic") ? 8 : 1), () => bind(type, fold)],
    ["call", d.callsLeft > 0 && (scope.loop ? 16 : 4), () => call(d, type, scope, depth - 1)],
    ["f[e]", keyed.length > 0 && 2, () => placeOf(d, d.oneOf(keyed), scope, of).text],
    ["with", inner.length > 0 && 4, copy],
    ["guarded head", isScalar(type) && type !== BOOL && 1, () => bind({ kind: "seq", of: type }, head)],
    ["s[i]", mayFail && 1, () => t`${of({ kind: "seq", of: type })}[${of(NUMBER)}]`],
    [
      "the",
      mayFail && isOrdered(d, type) && 1,
      () => bind(type, (x) => t`(the ${x.text} in ${of(setOf(type))}: ${of(BOOL, x)})`),
    ],
  ];
}

/** Conditions on the state, without logical operators. */
function atoms({ d, scope, of }: Parts): readonly Form<Text>[] {
  const test = ({ text, type }: Pick<Name, "text" | "type">): Text => {
    if (type === BOOL) return d.isOneIn(2) ? text : t`(not ${text})`;
    if (type.kind === "set" && !d.isOneIn(3)) return t`(${of(type.of)} ${d.oneOf(["in", "not in"])} ${text})`;
    const operators = ["==", "!=", ...(type === NUMBER ? ["<", ">="] : type.kind === "set" ? ["subset of"] : [])];
    const other = d.isOneIn(valuesOf(d, type) ? 4 : 2) ? undefined : constant(d, type);
    return t`(${text} ${d.oneOf(operators)} ${other ?? of(type.kind === "option" ? type.of : type)})`;
  };
  const at = (process = d.oneOf(d.processes)) => {
    const not = byChange("short forms", "", "not ");
    return t`(${not}${instanceOf(process, of)} ${not}at ${d.oneOf(process.labels)})`;
  };
  const local = (process = d.oneOf(d.processes)) => {
    const { id, type } = d.oneOf(process.locals);
    return test({ type, text: t`${instanceOf(process, of)}.${id}` });
  };
  const enabled = ({ name, parameters } = d.oneOf(d.actions)) =>
    t`(enabled ${name}${argumentList(parameters.map((type) => (d.isOneIn(2) ? "_" : leaf(d, type, scope, -1))))})`;
  const mailbox = ({ message } = d.oneOf(d.channels)) =>
    d.form(
      ["len of a mailbox", 2, () => test({ type: NUMBER, text: t`len(${mailboxOf(d, of)})` })],
      ["range of a mailbox", 2, () => test({ type: setOf(message), text: t`range(${mailboxOf(d, of)})` })],
      [
        "order of a mailbox",
        !d.needs.isOrderFree && d.abstract !== "meaning" && 1,
        () => test({ type: { kind: "seq", of: message }, text: mailboxOf(d, of) }),
      ],
    );
  const hasLocals = d.processes.some(({ locals }) => locals.length > 0);
  return [
    ["comparison", 8, () => test(anyPlace(d, scope))],
    ["at", d.processes.length > 0 && 4, at],
    ["P.x", hasLocals && d.abstract !== "meaning" && 2, local],
    ["enabled", scope.mayUseEnabled === true && d.actions.length > 0 && 1, enabled],
    ["mailbox", d.channels.length > 0 && 3, mailbox],
  ];
}

function ownForms(type: Type, parts: Parts): readonly Form<Text>[] {
  const { d, scope, of, over } = parts;
  const binary = (operand: Type, ...operators: string[]) => t`(${of(operand)} ${d.oneOf(operators)} ${of(operand)})`;
  switch (type.kind) {
    case "bool":
      return [
        ...atoms(parts),
        ["not", 1, () => t`(not ${of(BOOL)})`],
        ["connective", 5, () => binary(BOOL, "and", "or", "=>", "<=>")],
        ["==", 2, () => binary(typeIn(d, scope), "==", "!=")],
        [
          "quantifier",
          5,
          () => over((each, names) => t`(${d.oneOf(["forall", "exists"])} ${each}: ${of(BOOL, ...names)})`),
        ],
      ];
    case "number":
      return [
        ["successor", 4, () => t`((${of(NUMBER)} + 1) mod 3)`],
        ["arithmetic", 2, () => t`(${binary(NUMBER, "+", "-", "*")} mod 3)`],
        ["partial arithmetic", d.mayFail && 4, () => binary(NUMBER, "+", "-", "div")],
        ["min, max", 1, () => t`${d.oneOf(["min", "max"])}(${of(NUMBER)}, ${of(NUMBER)})`],
        ["size", 2, () => t`min(size(${of(setOf(elementType(d, scope)))}), 2)`],
        ["sum", 1, () => over((each, names) => t`(sum(${of(NUMBER, ...names)} for ${each}) mod 3)`)],
        ["const", 1, () => "Limit0"],
      ];
    case "set": {
      const x = d.bound(type.of);
      return [
        ["set operator", 5, () => binary(type, "union", "\\", "intersect")],
        ["filter", 3, () => t`{${x.text} in ${of(type)}: ${of(BOOL, x)}}`],
        ["map", 2, () => over((each, names) => t`{${of(type.of, ...names)} for ${each}}`)],
        ["union for", 1, () => over((each, names) => t`union(${of(type, ...names)} for ${each})`)],
        ["range of a sequence", 1, () => t`range(${of({ kind: "seq", of: type.of })})`],
        ["a..b", type.of === NUMBER && 2, () => binary(NUMBER, "..")],
      ];
    }
    case "seq": {
      const { text: s } = d.bound(type);
      return [
        [
          "append",
          8,
          () => t`(let ${s} = ${of(type)}: if len(${s}) < 2 then append(${s}, ${of(type.of)}) else tail(${s}))`,
        ],
      ];
    }
    default:
      return [];
  }
}
