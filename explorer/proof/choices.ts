import { signal } from "@preact/signals";
import type { Span } from "../../src/core/base/source.js";
import { isCalm, openTab } from "../page/layout.js";
import type { ProofChoices } from "../page/session/link.js";

/** Undefined until the user or a link chooses. */
export const proofChoices = signal<ProofChoices | undefined>(undefined);

export function chooseProof(change: ProofChoices): void {
  proofChoices.value = { ...proofChoices.peek(), ...change };
}

/** Opens the proof with its tools, which the calm view lacks. */
export function openProof(change: ProofChoices = {}): void {
  isCalm.value = false;
  chooseProof(change);
  openTab("Proof");
}

/** Gives a property or `deadlock` its rows. */
export function request(name: string, without: readonly string[]): void {
  const also = new Set(proofChoices.peek()?.also).add(name);
  chooseProof({ also: [...also], without: without.filter((each) => each !== name) });
}

/** Adds a name to a list, or takes it out. */
export function toggled(names: readonly string[], name: string): readonly string[] {
  return names.includes(name) ? names.filter((each) => each !== name) : [...names, name];
}

/** The step that the editor marks beside the table, in the text that the span refers to. */
export const markedStep = signal<{ readonly text: string; readonly span: Span } | undefined>(undefined);
