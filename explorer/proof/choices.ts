import { signal } from "@preact/signals";
import { openTab } from "../page/layout.js";
import type { ProofChoices } from "../page/session/link.js";

/** Undefined until the user or a link chooses. */
export const proofChoices = signal<ProofChoices | undefined>(undefined);

export function chooseProof(change: ProofChoices): void {
  proofChoices.value = { ...proofChoices.peek(), ...change };
}

export function openProof(change: ProofChoices = {}): void {
  chooseProof(change);
  openTab("Proof");
}
