import { binder, cases, elementType, isOrdered, pattern } from "./binders.js";
import { constant } from "./constants.js";
import { define } from "./definitions.js";
import { type Draw, type Form, type Name, type Scope, within } from "./draw.js";
import { anyPlace, expression, mailboxOf, typeIn } from "./expressions.js";
import { type Path, pathsIn, placeOf } from "./places.js";
import { byChange, byRole, join, print, type Style, substitute, type Text, t, withNewName } from "./text.js";
import { BOOL, domainOf, NODE, NUMBER, setOf, type Type } from "./types.js";

export interface Statement {
  readonly text: Text;
  /** Returns the predicate that some branch runs to its end, and that `after` is then true of the variables. */
  readonly meaning: (after: Text) => Text;
}

const SKIP: Statement = { text: "skip", meaning: (after) => after };

function withoutMeaning(text: Text): Statement {
  const meaning = (): Text => () => {
    throw new Error("this statement cannot be written as a predicate");
  };
  return { text, meaning };
}

function shrinkable(...alternatives: readonly Statement[]): Statement {
  const chosen = (style: Style) => alternatives[style.choose(alternatives)] ?? SKIP;
  return {
    text: (style) => print(chosen(style).text, style),
    meaning: (after) => (style) => print(chosen(style).meaning(after), style),
  };
}

function assigned({ id }: Name, value: Text, after: Text): Text {
  return withNewName((y) => t`(let ${y} = ${value}: ${substitute(after, [[id, y]])})`);
}

function sequence(statements: readonly Statement[]): Statement {
  return {
    text: join(
      statements.map(({ text }) => text),
      "; ",
    ),
    meaning: (after) => statements.reduceRight((rest, { meaning }) => meaning(rest), after),
  };
}

/** Draws the statements of one step. */
export function stepBody(d: Draw, scope: Scope): Statement {
  const guards = d.isOneIn(3) ? [shrinkable(guard(d, scope), SKIP)] : [];
  return sequence([...guards, ...d.several(1, 2, (at) => statement(d, scope, 2 - at))]);
}

function guard(d: Draw, scope: Scope): Statement {
  const condition = d.deviating(() => expression(d, BOOL, scope, d.below(2)));
  return { text: t`when ${condition}`, meaning: (after) => t`(${condition} and ${after})` };
}

function writablePaths(d: Draw, scope: Scope): readonly Path[] {
  const { loop, locals = [] } = scope;
  return pathsIn(d, scope, loop ? [loop.variable] : [...d.variables, ...locals, ...locals]);
}

export function assignment(d: Draw, scope: Scope): Statement {
  const paths = writablePaths(d, scope);
  const entries = paths.filter(({ type }) => type.kind !== "function" && type !== NODE);
  const path = d.oneOf([...paths, ...entries, ...entries]);
  const { type, root } = path;
  const of = (wanted: Type, depth = 0) => expression(d, wanted, scope, depth);
  const { text, update } = placeOf(d, path, scope, (key) => of(key, -1));
  const element = "of" in type ? type.of : type;
  const mayCoerce = d.abstract !== "meaning";
  const value = d.deviating(() =>
    d.form(
      ["any value", 6, () => of(type, d.oneOf([0, 1, 1, 1, 2]))],
      ["reset", mayCoerce && 1, () => constant(d, type) ?? of(type)],
      ["toggle", type === BOOL && 3, () => t`(not ${text})`],
      ["count", type === NUMBER && 5, () => d.oneOf([t`((${text} + 1) mod 3)`, t`min(${text} + 1, 2)`])],
      ["insert", type.kind === "set" && 5, () => t`(${text} union {${of(element, 1)}})`],
      ["T as T?", type.kind === "option" && mayCoerce && 6, () => of(element, 1)],
      ["T? as T", type.kind !== "option" && d.mayFail && 1, () => of({ kind: "option", of: type })],
    ),
  );
  const long = t`${text} := ${value}`;
  const short = type === NUMBER ? t`${text} -= ${text} - (${value})` : long;
  return { text: byChange("short forms", long, short), meaning: (after) => assigned(root, update(value), after) };
}

function statement(d: Draw, scope: Scope, depth: number): Statement {
  const alternatives = [SKIP];
  const block = (...names: readonly Name[]) => {
    const inner = sequence(d.several(1, d.isOneIn(3) ? 2 : 1, () => statement(d, within(scope, ...names), depth - 1)));
    alternatives.push(inner);
    return inner;
  };
  const drawn = d.form(
    ["assignment", 16 - 4 * depth, () => assignment(d, scope)],
    ["when", 1, () => guard(d, scope)],
    ["assert", d.mayFail && 1, () => withoutMeaning(t`assert ${expression(d, BOOL, scope, 1)}`)],
    ...(d.channels.length > 0 && !scope.loop && depth >= 0 ? channelForms(d, scope, block) : []),
    ...(depth > 0 ? branchingForms(d, scope, block) : []),
    ...(depth > 0 && d.abstract !== "meaning" ? repeatingForms(d, scope, depth, block) : []),
  );
  return shrinkable(drawn, ...alternatives);
}

type Block = (...names: readonly Name[]) => Statement;

function branchingForms(d: Draw, scope: Scope, block: Block): readonly Form<Statement>[] {
  const conditional = (): Statement => {
    const [condition, a, b] = [expression(d, BOOL, scope, 1), block(), d.isOneIn(2) ? block() : SKIP];
    return {
      text: t`if ${condition} { ${a.text} }${b === SKIP ? "" : t` else { ${b.text} }`}`,
      meaning: (after) => t`(if ${condition} then ${a.meaning(after)} else ${b.meaning(after)})`,
    };
  };
  const either = (): Statement => {
    const [a, b] = [block(), block()];
    const both = t`either { ${a.text} } or { ${b.text} }`;
    return {
      text: d.mayDeviate && d.isOneIn(2) ? byRole(a.text, both) : both,
      meaning: (after) => t`(${a.meaning(after)} or ${b.meaning(after)})`,
    };
  };
  const pick = (): Statement => {
    const type = elementType(d, scope);
    const x = d.bound(type);
    const plain = () => ({
      names: [x],
      text: t`${x.text} in ${d.deviating(() => expression(d, setOf(type), scope, 0))}`,
    });
    const { text, names } = d.isOneIn(2) ? plain() : binder(d, scope, 1, type);
    const body = block(...names);
    return { text: t`pick ${text} { ${body.text} }`, meaning: (after) => t`(exists ${text}: ${body.meaning(after)})` };
  };
  const named = (): Statement => {
    const x = d.bound(typeIn(d, scope));
    const [text, body] = [t`let ${x.text} = ${expression(d, x.type, scope, 1)}`, block(x)];
    return { text: t`${text}; ${body.text}`, meaning: (after) => t`(${text}: ${body.meaning(after)})` };
  };
  const match = (): Statement => {
    const subject = anyPlace(d, scope);
    const arms = cases(d, subject.type).map(({ text, names }) => ({ text, body: block(...names) }));
    const whole = (arm: (body: Statement) => Text) =>
      t`match ${subject.text} { ${join(arms.map(({ text, body }) => t`${text}: ${arm(body)}`))} }`;
    return {
      text: whole(({ text }) => t`{ ${text} }`),
      meaning: (after) => t`(${whole(({ meaning }) => meaning(after))})`,
    };
  };
  return [
    ["if", 2, conditional],
    ["either", 1, either],
    ["pick", 2, pick],
    ["let", 1, named],
    ["match", 1, match],
  ];
}

function repeatingForms(d: Draw, scope: Scope, depth: number, block: Block): readonly Form<Statement>[] {
  const element = elementType(d, scope);
  const ordered = ({ text, names } = binder(d, scope, 0, element)) => t`for ${text} { ${block(...names).text} }`;
  const keyed = scope.loop ? [] : writablePaths(d, scope).filter(({ keys }) => keys.includes(NODE));
  const overNodes = (): Text => {
    const path = d.oneOf(keyed);
    const all = path.keys.filter((key) => key === NODE);
    const keys = (d.isOneIn(4) ? [NODE] : all).map((type) => d.bound(type));
    const loop = { variable: path.root, keys };
    const set = () => (d.isOneIn(4) ? expression(d, setOf(NODE), scope, 1) : domainOf(d, NODE));
    const binders = keys.map(({ text }, at) => t`${text} in ${at === 0 ? set() : domainOf(d, NODE)}`);
    const { text } = statement(d, { ...within(scope, ...keys), loop }, depth - 1);
    return (d.isOneIn(2) ? binders : [join(binders)]).reduceRight((body, each) => t`for ${each} { ${body} }`, text);
  };
  const keys = scope.loop?.keys ?? [];
  const newMacro = () => {
    const parameters = [...keys, ...d.several(0, 2, () => d.bound(typeIn(d, scope)))];
    const body = sequence(d.several(1, 2, () => statement(d, { names: parameters, loop: scope.loop }, depth - 1)));
    const macro = { parameters, result: "statement", use: define(d, parameters, body.text, "macro") } as const;
    d.definitions.push(macro);
    return macro;
  };
  const macro = (): Text => {
    const known = d.definitions.filter(({ result }) => result === "statement" && !scope.loop);
    const { parameters, use } = known.length > 0 && d.isOneIn(2) ? d.oneOf(known) : newMacro();
    return use(parameters.map((each) => (keys.includes(each) ? each.text : expression(d, each.type, scope, 0))));
  };
  return [
    ["for", isOrdered(d, element) && 1, () => withoutMeaning(ordered())],
    ["for over keys", keyed.length > 0 && 5, () => withoutMeaning(overNodes())],
    ["macro", (!scope.loop || d.variables.includes(scope.loop.variable)) && 2, () => withoutMeaning(macro())],
  ];
}

/** The meanings are those of a single reliable mailbox with `max 2`. */
function channelForms(d: Draw, scope: Scope, block: Block): readonly Form<Statement>[] {
  const { name, message, isAbstractFifo } = d.oneOf(d.channels);
  const c = mailboxOf(d, (key) => expression(d, key, scope, -1));
  const send = (value = expression(d, message, scope, d.below(2))): Statement => ({
    text: t`send ${value} to ${c}`,
    meaning: (after) => t`(len(${c}) < 2 and ${assigned(name, t`append(${c}, ${value})`, after)})`,
  });
  const receive = (): Statement => {
    const { text, names } = pattern(d, message, scope);
    const [body, { text: i }] = [block(...names), d.bound(NUMBER)];
    const binders = t`${i} in 1..min(len(${c}), ${isAbstractFifo ? "1" : "2"}), ${text} in {${c}[${i}]}`;
    const rest = t`${c}[1..${i} - 1] ++ ${c}[${i} + 1..${byChange("short forms", t`len(${c})`, "")}]`;
    return {
      text: t`receive ${text} from ${c}; ${body.text}`,
      meaning: (after) => t`(exists ${binders}: ${assigned(name, rest, body.meaning(after))})`,
    };
  };
  return [
    ["send", 7, send],
    ["receive", 3, receive],
  ];
}
