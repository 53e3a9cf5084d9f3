import { ADDED_STATES, additionOf } from "./additions.js";
import { binder, elementType } from "./binders.js";
import { claim, likely } from "./claims.js";
import { constant, constantDeclarations, UP_TO_LIMIT } from "./constants.js";
import { type Draw, type Name, type Process, type Scope, within } from "./draw.js";
import { expression } from "./expressions.js";
import { type Actor, type Fairness, refinementClaim } from "./refinement.js";
import { assignment, stepBody } from "./statements.js";
import { argumentList, byChange, byRole, join, shrinkable, type Text, t } from "./text.js";
import { BOOL, domainOf, keyType, NODE, NUMBER, randomType, sizeOf, typeText } from "./types.js";

const GLOBAL: Scope = { names: [] };

/** Approximate bound for the number of type-correct states. */
const MAX_STATES = 600;

/** Draws the declarations of a spec. In the role `abstract`, they print the spec that it claims to refine. */
export function randomSpec(d: Draw): readonly Text[] {
  return new SpecBuilder(d).build();
}

class SpecBuilder {
  readonly actors: Actor[] = [];
  readonly initially: Text[] = [];
  readonly mappings = new Map<Name, Text>();
  /** Variables that the concrete spec stores in a record. */
  readonly #wrapped = new Set<Name>();
  readonly #hasMeaning: boolean;
  #room = MAX_STATES;

  constructor(readonly d: Draw) {
    this.#hasMeaning = d.abstract === "meaning";
  }

  build(): readonly Text[] {
    const { d } = this;
    const { addition } = d.needs;
    if (addition !== undefined) this.#room /= ADDED_STATES;
    if (d.isOneIn(3)) this.#addProcess();
    const channel = d.isOneIn(5) ? this.#channel() : "";
    d.several(1, 3, (at) => (at === 0 || this.#room >= 2) && this.#addVariable());
    const steps = [
      ...d.several(2 - d.processes.length, 3 - d.processes.length, () => this.#action()),
      ...d.processes.map((process) => this.#process(process)),
      !this.#hasMeaning && d.isOneIn(4) ? this.#fairnessGroup() : "",
      !this.#hasMeaning && d.isOneIn(8) ? this.#init() : "",
    ];
    const constraint = () => byChange("constraints", t`constraint Bound: ${likely(d)}`, "");
    const hasOwnClaims = d.abstract !== "same" && !this.#hasMeaning;
    const concrete = [
      d.mayDeviate && d.isOneIn(3) ? "var hidden0: bool = false\nfair action Hide0 { hidden0 := not hidden0 }" : "",
      d.form<Text>(["no constraint", 12, () => ""], ["constraint", 1, constraint]),
      d.isOneIn(4) ? "" : "done when true",
      ...(hasOwnClaims ? d.several(3, 5, (at) => claim(d, `Claim${"ABCDE"[at]}`)) : []),
    ];
    if (d.mayDeviate && d.isOneIn(6)) {
      const variable = d.oneOf(d.variables);
      this.mappings.set(variable, expression(d, variable.type, GLOBAL, 1));
    }
    const added = addition === undefined ? [] : additionOf(d, addition);
    const variables = d.variables.map((variable) => this.#declaration(variable));
    if (d.abstract !== "none") concrete.push(refinementClaim(d, this));
    // The meaning of a refinement mentions every step.
    const optional = (text: Text) => shrinkable(text, "");
    return [
      ...added,
      byRole(byChange("import", "", 'import "abstract.steps" as Unused0'), ""),
      ...[...constantDeclarations(d), channel, ...variables].map(optional),
      ...(this.#hasMeaning ? steps : steps.map(optional)),
      ...concrete.map((text) => byRole(optional(text), "")),
    ];
  }

  #addVariable(): void {
    const { d } = this;
    const type = randomType(d, Math.max(4, Math.min(this.#room, 64)));
    const isWrapped = d.mayDeviate && d.isOneIn(4);
    const variable = d.variable(type, isWrapped ? ".inner0" : "");
    this.#room /= sizeOf(d, type);
    d.variables.push(variable);
    if (!isWrapped) return;
    this.#wrapped.add(variable);
    this.mappings.set(variable, variable.text);
  }

  #addProcess(): void {
    const { d } = this;
    const parameters = this.#hasMeaning || d.isOneIn(4) ? [] : [d.bound(d.isOneIn(3) ? BOOL : keyType(d))];
    const count = parameters.reduce((product, { type }) => product * sizeOf(d, type), 1);
    const locals = d.isOneIn(count) ? [d.variable(randomType(d, [9, 4, 2][count - 1] ?? 2))] : [];
    this.#room /= locals.reduce((product, { type }) => product * sizeOf(d, type), 2) ** count;
    d.processes.push({ name: d.id("Process"), parameters, locals, labels: d.several(1, 2, () => d.id("label")) });
  }

  #channel(): Text {
    const { d } = this;
    const key = this.#hasMeaning || !d.isOneIn(3) ? undefined : keyType(d);
    const message = d.isOneIn(2) ? keyType(d) : randomType(d, key ? 3 : 7, 1);
    const isFifo = d.isOneIn(2);
    const isAbstractFifo = d.mayDeviate && !d.needs.isOrderFree && d.isOneIn(3) ? !isFifo : isFifo;
    const name = d.variable({ kind: "seq", of: message });
    d.channels.push({ name, key, message, isAbstractFifo });
    this.#room /= 15;
    this.initially.push(t`${name.text} == []`);
    const order = byRole(isFifo ? ", fifo" : "", isAbstractFifo ? ", fifo" : "");
    const faults = this.#hasMeaning ? "" : d.oneOf(["", "", ", lossy", ", duplicating"]);
    const keys = key ? t`: ${typeText(d, key)}` : "";
    return t`channel ${name.id}${keys} of (${typeText(d, message)}) max ${key ? "1" : "2"}${order}${faults}`;
  }

  #declaration(variable: Name): Text {
    const { d } = this;
    const { id, text, type } = variable;
    const wrap = (inner: Text) => (this.#wrapped.has(variable) ? byRole(t`{inner0: ${inner}}`, inner) : inner);
    const value = constant(d, type);
    const fixed = () => {
      const drawn = d.deviating(() => constant(d, type) ?? "");
      this.initially.push(t`${text} == ${drawn}`);
      return t`= ${wrap(drawn)}`;
    };
    const inSet = () => {
      this.initially.push(t`${text} in ${UP_TO_LIMIT}`);
      return d.mayDeviate && d.isOneIn(3) ? byRole("in 0..1", t`in ${UP_TO_LIMIT}`) : t`in ${UP_TO_LIMIT}`;
    };
    const initial = d.form(
      ["one initial value", value !== undefined && 6, fixed],
      ["var in", type === NUMBER && !this.#wrapped.has(variable) && 2, inSet],
      ["any", 1, () => "= any"],
    );
    return t`var ${id}: ${wrap(typeText(d, type))} ${initial}`;
  }

  #fairness(): { readonly text: Text; readonly fairness: Fairness } {
    const { d } = this;
    const draw = () => d.oneOf<Fairness>(["", "", "fair ", "fair ", "strongly fair "]);
    const fairness = draw();
    return { fairness, text: byRole(d.mayDeviate && d.isOneIn(3) ? draw() : fairness, fairness) };
  }

  #action(): Text {
    const { d } = this;
    const [name, { text, fairness }] = [d.id("Action"), this.#fairness()];
    const parameters = d.several(0, d.isOneIn(3) ? 2 : 1, () =>
      d.isSymmetric && d.isOneIn(2) ? NODE : elementType(d, GLOBAL),
    );
    let scope = GLOBAL;
    const binders = parameters.map((type) => {
      const x = d.bound(type);
      const isWhole = (this.#hasMeaning && fairness !== "") || d.isOneIn(2);
      const drawn = isWhole ? { names: [x], text: t`${x.text} in ${domainOf(d, type)}` } : binder(d, scope, 1, type);
      scope = within(scope, ...drawn.names);
      return drawn.text;
    });
    const body = stepBody(d, scope);
    d.actions.push({ name, parameters });
    this.actors.push({ fairness, binders, steps: [{ body }] });
    return t`${text}action ${name}${argumentList(binders)} { ${body.text} }`;
  }

  #process({ name, parameters, locals, labels }: Process): Text {
    const { d } = this;
    const { text, fairness } = this.#fairness();
    const scope = { names: parameters, locals };
    const steps = labels.map((from, at) => ({
      from,
      body: stepBody(d, scope),
      to: labels[at + 1] ?? d.oneOf([...labels, "done"]),
    }));
    this.actors.push({ fairness, binders: [], steps });
    const jump = () =>
      shrinkable(t`if ${expression(d, BOOL, scope, 0)} { goto ${d.oneOf([...labels, "done"])} }; `, "");
    const lines = [
      ...locals.map((local) => this.#declaration(local)),
      ...steps.map(
        ({ from, body, to }) => t`${from}: ${body.text}; ${!this.#hasMeaning && d.isOneIn(4) ? jump() : ""}goto ${to}`,
      ),
    ];
    const list = argumentList(parameters.map((each) => t`${each.text} in ${domainOf(d, each.type)}`));
    return t`${text}process ${name}${list} {\n  ${join(lines, "\n  ")}\n}`;
  }

  #fairnessGroup(): Text {
    const { d } = this;
    const actions = d.several(1, 2, () => d.oneOf(d.actions));
    const names = actions
      .flatMap(({ parameters }) => parameters)
      .slice(0, d.below(2))
      .map((type) => d.bound(type));
    const members = actions.map(
      ({ name, parameters }) =>
        t`${name}${argumentList(parameters.map((type) => names.find((x) => x.type === type)?.text ?? "_"))}`,
    );
    const list = argumentList(names.map(({ text, type }) => t`${text} in ${domainOf(d, type)}`));
    const condition = d.isOneIn(2) ? t` when ${d.deviating(() => expression(d, BOOL, { names }, 1))}` : "";
    return t`fairness ${d.oneOf(["weak", "strong"])}${list}: ${join(members, " or ")}${condition}`;
  }

  #init(): Text {
    const { text, names } = binder(this.d, GLOBAL, 0);
    return t`init { either { skip } or { pick ${text} { ${assignment(this.d, { names }).text} } } }`;
  }
}
