import type { Outline, ProcessOutline } from "../../core/contracts/outline.js";
import type { Trace } from "../../core/contracts/result.js";

/**
 * Relates the labels of the processes in a trace to those of a model. Labels of the same name correspond. After each of
 * these, labels that only the trace has are paired in the order of the text with those that only the model has.
 */
export class LabelMapping {
  /** By process: the label of the model for each label of the trace that has one. */
  readonly #labels = new Map<string, ReadonlyMap<string, string>>();

  constructor(trace: Trace, model: Outline) {
    for (const process of model.processes ?? []) this.#labels.set(process.name, pairLabels(trace, process));
  }

  /** Returns the label of the model; undefined if the label was removed. */
  counterpart(process: string, label: string | undefined): string | undefined {
    return this.#labels.get(process)?.get(label ?? "");
  }

  /** True if no label of the trace corresponds to this label of the model. */
  isAdded(process: string, label: string | undefined): boolean {
    return label !== undefined && ![...(this.#labels.get(process)?.values() ?? [])].includes(label);
  }
}

function pairLabels(trace: Trace, process: ProcessOutline): ReadonlyMap<string, string> {
  const now = process.labels.map(({ name }) => name);
  // Without the types, labels that the trace does not visit are unknown, so none counts as added.
  const old = labelsIn(trace, process.name) ?? now;
  const pairs = new Map<string, string>();
  let next = 0;
  for (const label of old) {
    const candidate = now[next];
    if (now.includes(label)) {
      pairs.set(label, label);
      next = now.indexOf(label) + 1;
    } else if (candidate !== undefined && !old.includes(candidate) && ![...pairs.values()].includes(candidate)) {
      pairs.set(label, candidate);
      next += 1;
    }
  }
  return pairs;
}

function labelsIn({ variables }: Trace, process: string): readonly string[] | undefined {
  const type = variables.find((variable) => variable.role === "pc" && variable.process === process)?.type;
  const labels = type?.kind === "function" ? type.value : type;
  return labels?.kind === "variants" ? labels.variants.map(({ name }) => name) : undefined;
}
