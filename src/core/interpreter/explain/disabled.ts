import { datumText } from "../../contracts/datum-text.js";
import { nearestFirst } from "../../contracts/nearest-first.js";
import type { Wait } from "../../contracts/result.js";
import type { Part } from "../../contracts/transition-system.js";
import type { Stepper, StepReference } from "../../model/ir.js";
import { evaluate } from "../semantics/expressions.js";
import type { Frame } from "../semantics/frame.js";
import { blockedIn } from "./deadlock.js";

/** The most blocked branches that explain one `enabled`. */
const MAX_WAITS = 3;

/** Explains why a step is not enabled: the conditions that block its nearest branches, each with its values. */
export function explainDisabled({ kind, index, arguments: given, part }: StepReference, frame: Frame): readonly Part[] {
  // A blocked branch need not have reached the part.
  if (part !== undefined) return [];
  const stepper: Stepper = kind === "action" ? { kind, action: index } : { kind, process: index };
  const values = given.map((each) => (each === undefined ? undefined : evaluate(each, frame)));
  const waits = blockedIn(frame.withoutBindings(), undefined, { stepper, arguments: values });
  return nearestFirst(waits).slice(0, MAX_WAITS).flatMap(partsOf);
}

/** Conditions begin with their step, because their names belong to it and not to the claim. */
function partsOf({ name, reason, text, ways: [way] }: Wait): readonly Part[] {
  const { arguments: values = [], parts = [] } = way ?? {};
  const step = values.length === 0 ? name : `${name}(${values.map((value) => datumText(value)).join(", ")})`;
  const verb = reason === "empty" && !text.startsWith("pick ") ? "can pick" : "can";
  const details = parts
    .filter((part) => `when ${part.text}` !== text)
    .map((part) => (typeof part.value === "boolean" ? { ...part, text: `${step}: ${part.text}` } : part));
  return [{ text: reason === "false" ? `${step}: ${text}` : `${step} ${verb} ${text}`, value: false }, ...details];
}
