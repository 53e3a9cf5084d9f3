import { cached } from "../../../base/cached.js";
import type { AlgorithmProcess, TraceStep, TraceVariable } from "../../../engine/result.js";
import type { ProcessPosition } from "../../../engine/step-code.js";
import { findLabels, type Label } from "../../pluscal/labels.js";
import { toText } from "../../values/index.js";
import type { NamedAction } from "../actions.js";
import type { Machine } from "../machine.js";
import { load, type State } from "../state.js";
import { partOf } from "../terms.js";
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

export class Processes {
  /** One for each of `Machine.instances`; undefined for an action that translates no label. */
  readonly places: readonly (Place | undefined)[];
  readonly #machine: Machine;
  /** The labels of each file, by its offset. */
  readonly #labels = new Map<number, readonly Label[]>();
  /** The first place of each process, in the order of the text. */
  readonly #starts = new Map<string, Place>();

  constructor(machine: Machine) {
    this.#machine = machine;
    const found = machine.instances.map((action) => this.#placeOf(action));
    const own = found.flatMap((place) => (place && place.label.routine.kind !== "procedure" ? [place] : []));
    for (const place of own.sort((one, other) => one.label.span.start - other.label.span.start))
      cached(this.#starts, this.#identify(place), () => place);
    this.places = found.map((place) => {
      const process = place && this.#starts.get(this.#identify(place))?.process;
      return place && process && { ...place, process };
    });
  }

  variables(): readonly TraceVariable[] {
    const processes = [...this.#starts.values()].map(({ process }) => process);
    return this.#machine.spec.variables.map(({ name }) => {
      const variable = { name, role: "variable", process: undefined } as const;
      return name === "pc" && processes.length > 0 ? { ...variable, processes } : variable;
    });
  }

  /** `control` for `pc` and `stack`, and `local` for a variable of a process or a procedure. */
  roleOf(variable: string): "control" | "local" | "shared" {
    const routines = [...new Set(this.places.flatMap((place) => place?.label.routine ?? []))];
    if (routines.some(({ kind }) => variable === (kind === "procedure" ? "stack" : "pc"))) return "control";
    const locals = routines.flatMap(({ parameters, variables }) => [...parameters, ...variables]);
    return locals.some(({ name }) => name === variable) ? "local" : "shared";
  }

  positions(state: State): readonly ProcessPosition[] {
    return [...this.#starts.values()].map((start) => {
      const name = this.#labelIn(state, start);
      const label = this.#labelsAround(start.label.span.start).find((each) => each.name === name);
      return { process: start.process, span: label?.span };
    });
  }

  /** Returns the member `process` of a step of an instance. It loads `next`. */
  describe(instance: number, next: State | undefined): Pick<TraceStep, "process"> {
    const place = this.places[instance];
    if (place === undefined) return {};
    return { process: { ...place.process, from: place.label.name, to: next && this.#labelIn(next, place) } };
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
    return cached(this.#labels, start, () => findLabels(source.text, start));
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
    const id = pc?.kind === "apply" ? partOf(term, pc.key) : argument;
    const self = id && datumOf(evaluator, id);
    const values = argument === undefined || self === undefined ? [] : [self];
    const process = { name: prefix + label.routine.name, arguments: values, self };
    return { process, label, pc: pc && new Node(evaluator, partOf(term, pc)) };
  }
}
