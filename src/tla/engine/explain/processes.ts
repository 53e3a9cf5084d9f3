import { type Remark, subjectOf } from "../../../core/contracts/remark.js";
import type { AlgorithmProcess, FaultResult, TraceStep, TraceVariable, Wait } from "../../../core/contracts/result.js";
import type { ProcessPosition } from "../../../core/contracts/step-code.js";
import type { Part } from "../../../core/contracts/transition-system.js";
import type { Expr } from "../../core.js";
import { part } from "../../evaluate/index.js";
import { isProcessSet, localsOf } from "../../pluscal/declarations.js";
import { findLabels, type Label } from "../../pluscal/labels.js";
import { allStatements, type Routine } from "../../pluscal/tree.js";
import { toText } from "../../values/index.js";
import type { NamedAction } from "../actions.js";
import type { Machine } from "../machine.js";
import { load, type State } from "../state.js";
import { declaredTypes } from "./annotations.js";
import { attempt, datumOf } from "./parts.js";
import { Node } from "./walk.js";

/*
 * Relates the actions of a translation to the processes and labels of its PlusCal algorithm. The action of a label has
 * its name, and begins with `pc[self] = "label"`. If each process is one endless loop with one label, the translation
 * has no `pc`, and the action has the name of the process.
 */

/** A process at a label. */
export interface Place {
  readonly process: AlgorithmProcess;
  readonly label: Label;
  /** `pc[self]`, `pc[0]` or `pc` */
  readonly pc: Node | undefined;
}

/** The labels of each file of a spec, by its offset. A check makes several engines, and each would parse the files. */
const labelsByFile = new WeakMap<object, Map<number, readonly Label[]>>();

export class Processes {
  /** One for each of `Machine.instances`; undefined for an action that translates no label. */
  readonly places: readonly (Place | undefined)[];
  readonly #machine: Machine;
  readonly #routines: readonly Routine[];
  readonly #labels: Map<number, readonly Label[]>;
  /** The first place of each process, in the order of the text. */
  readonly #starts = new Map<string, Place>();
  /** The offsets of the statements that have others inside. */
  #compounds: readonly number[] | undefined;

  constructor(machine: Machine) {
    this.#machine = machine;
    this.#labels = labelsByFile.getOrInsertComputed(machine.spec.source, () => new Map());
    const found = machine.instances.map((action) => this.#placeOf(action));
    const own = found.flatMap((place) => (place && place.label.routine.kind !== "procedure" ? [place] : []));
    for (const place of own.sort((one, other) => one.label.span.start - other.label.span.start))
      this.#starts.getOrInsert(this.#identify(place), place);
    this.places = found.map((place) => {
      const process = place && this.#starts.get(this.#identify(place))?.process;
      return place && process && { ...place, process };
    });
    this.#routines = [...new Set(this.places.flatMap((place) => place?.label.routine ?? []))];
  }

  variables(): readonly TraceVariable[] {
    const processes = [...this.#starts.values()].map(({ process }) => process);
    const { variables, source } = this.#machine.spec;
    const types = declaredTypes(source, variables);
    return variables.map(({ name }, at) => {
      const declaredType = types[at];
      const variable = { name, role: "variable", process: undefined, ...(declaredType && { declaredType }) } as const;
      const owner = this.#ownerOf(name);
      if (owner?.kind === "procedure") return { ...variable, procedure: owner.name };
      if (owner !== undefined) return { ...variable, isLocal: true };
      if (name === "stack" && this.roleOf(name) === "control") return { ...variable, isStack: true };
      return name === "pc" && processes.length > 0 ? { ...variable, processes } : variable;
    });
  }

  /** `control` for `pc` and `stack`, and `local` for a variable of a process or a procedure. */
  roleOf(variable: string): "control" | "local" | "shared" {
    if (this.#routines.some(({ kind }) => variable === (kind === "procedure" ? "stack" : "pc"))) return "control";
    return this.#ownerOf(variable) === undefined ? "shared" : "local";
  }

  /** Removes the primes and the `[self]` that the translator adds to variables. */
  asWritten(text: string): string {
    return text.replace(/"(?:[^"\\]|\\.)*"|(\.?\w+)'?(\[self\])?/g, (whole, name?: string, index = "") => {
      if (name === undefined) return whole;
      const owner = this.#ownerOf(name);
      return owner?.kind === "procedure" || (owner && isProcessSet(owner)) ? name : name + index;
    });
  }

  /** A definition reads the value before the step, so `x` and `x'` may both occur. Then the texts stay. */
  partsAsWritten(parts: readonly Part[]): readonly Part[] {
    const written = parts.map(({ text, value }) => ({ text: this.asWritten(text), value }));
    const isAmbiguous = new Set(written.map(({ text }) => text)).size < new Set(parts.map(({ text }) => text)).size;
    return (isAmbiguous ? parts : written).filter(({ text }) => text !== "self");
  }

  /** True for the translation of a statement that has others inside. */
  isCompound({ kind, span }: Expr): boolean {
    if (this.#routines.length === 0 || !["if", "or", "exists", "let"].includes(kind)) return false;
    const { source } = this.#machine.spec;
    this.#compounds ??= this.#routines
      .flatMap(({ body }) => allStatements(body))
      .flatMap(({ blocks, spans }) => (blocks.length > 0 ? spans.slice(-1) : []))
      .map((each) => source.origin(each).start);
    return this.#compounds.includes(source.origin(span).start);
  }

  /** Restates a finding about an action of the translation in the terms of the algorithm. */
  reword(finding: Remark): Remark {
    if (finding.code !== "step never taken" && finding.code !== "step changes nothing") return finding;
    const step = subjectOf(finding);
    const reworded = (message: string): Remark => ({
      ...finding,
      message,
      details: { name: step, isOfAlgorithm: true },
    });
    if (step === "Terminating" && finding.code === "step never taken" && this.#routines.length > 0)
      return reworded("the algorithm never terminates");
    const label = this.places[this.#machine.instances.findIndex(({ name }) => name === step)]?.label;
    if (label === undefined) return finding;
    const what = finding.code === "step never taken" ? "is never taken" : "never changes anything";
    return reworded(`the step at label ${label.name} of ${label.routine.name} ${what}`);
  }

  /** Adds a hint to an error in a formula that takes the locals of all processes for one value. */
  explainLocals(found: FaultResult): FaultResult {
    const { fault, step } = found;
    if (step !== undefined || fault.kind !== "type" || fault.hint !== undefined) return found;
    const hasProcesses = this.places.some((place) => place?.process.self !== undefined);
    const name = fault.parts.find(({ text }) => {
      const owner = this.#ownerOf(text);
      const isWhole = !fault.parts.some((other) => other.text.startsWith(`${text}[`));
      return isWhole && owner !== undefined && (owner.kind === "procedure" ? hasProcesses : isProcessSet(owner));
    })?.text;
    if (name === undefined) return found;
    const hint = `\`${name}\` has one value for each process: write \`${name}[p]\` for that of the process \`p\``;
    return { ...found, fault: { ...fault, hint } };
  }

  positions(state: State): readonly ProcessPosition[] {
    return [...this.#starts.values()].map((start) => {
      const name = this.#labelIn(state, start);
      const label = this.#labelsAround(start.label.span.start).find((each) => each.name === name);
      const locals = [start.label, label ?? start.label].flatMap(({ routine }) => localsOf(routine));
      return { process: start.process, span: label?.span, locals: locals.map((each) => each.name) };
    });
  }

  /** Returns the member `process` of a step of an instance. It loads `next`. */
  describe(instance: number, next: State | undefined): Pick<TraceStep, "process"> {
    const place = this.places[instance];
    if (place === undefined) return {};
    return { process: { ...place.process, from: place.label.name, to: next && this.#labelIn(next, place) } };
  }

  /** True for the action of a label, and for the one by which the algorithm stutters at its end. */
  isOfAlgorithm(instance: number): boolean {
    const isEnd = this.#routines.length > 0 && this.#machine.instances[instance]?.name === "Terminating";
    return isEnd || this.places[instance] !== undefined;
  }

  /** Returns the process of an instance, if it is at the label of that instance. It loads the state. */
  waitingAt(instance: number, state: State): Wait["process"] {
    const place = this.places[instance];
    if (place === undefined || this.#labelIn(state, place) !== place.label.name) return undefined;
    return { ...place.process, from: place.label.name };
  }

  #ownerOf(variable: string): Routine | undefined {
    return this.#routines.find((each) => localsOf(each).some(({ name }) => name === variable));
  }

  /** Loads a state, and returns the label at which the process of a place is. */
  #labelIn(state: State, { pc, label }: Place): string | undefined {
    load(this.#machine, state);
    return pc === undefined ? label.name : attempt(() => toText(this.#machine.heap, pc.value()));
  }

  /** A procedure does not name its caller, so `self` and the variable `pc` identify a process. */
  #identify({ process, pc }: Place): string {
    const variables = pc && [...this.#machine.evaluator.uses(pc.term)].map(({ name }) => name);
    return JSON.stringify([variables ?? process.name, process.self]);
  }

  #labelsAround(offset: number): readonly Label[] {
    const { source, start } = this.#machine.spec.source.fileAt(offset);
    return this.#labels.getOrInsertComputed(start, () => findLabels(source.text, start));
  }

  #placeOf({ definition, term, prefix, arguments: [argument] }: NamedAction): Place | undefined {
    if (definition === undefined) return undefined;
    const { evaluator } = this.#machine;
    const isNamed = ({ name, routine }: Label): boolean => [name, routine.name].includes(definition.name);
    const [label, other] = this.#labelsAround(definition.span.start).filter(isNamed);
    if (label === undefined || other !== undefined) return undefined;
    const guard = label.name === definition.name && term.expr.kind === "and" ? term.expr.items[0] : undefined;
    const pc = guard?.kind === "binary" && guard.right.kind === "string" ? guard.left : undefined;
    if (pc === undefined && label.name === definition.name) return undefined;
    const id = pc?.kind === "apply" ? part(term, pc.key) : argument;
    const self = id && datumOf(evaluator, id);
    const values = argument === undefined || self === undefined ? [] : [self];
    const process = { name: prefix + label.routine.name, arguments: values, self };
    return { process, label, pc: pc && new Node(evaluator, part(term, pc)) };
  }
}
