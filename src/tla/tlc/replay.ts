import type { Datum } from "../../core/contracts/datum.js";
import { notationOf } from "../../core/contracts/notation.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { Trace } from "../../core/contracts/result.js";
import type { Named, Spec } from "../core.js";
import { attempt } from "../engine/explain/parts.js";
import type { Machine } from "../engine/machine.js";
import type { TlaModel } from "../engine/model.js";
import { reachedFrom } from "../evaluate/index.js";
import { specOf } from "../modules/index.js";
import { parseConfig } from "../syntax/config.js";
import { force, isStorable, toDatum } from "../values/index.js";

/*
 * Writes a file with which TLC reaches a violation. TLC computes each step from the spec itself, and a constraint keeps
 * only the state that the trace has at that level. The view has the position, because a trace can repeat a state.
 *
 * The file has a root module that extends the spec, a module with the values, and the configuration. The values stand
 * apart so that the standard modules which they need cannot clash with the names of the spec.
 */

export interface Violation {
  readonly trace: Trace;
  /** The claim that is false, or whose evaluation fails. */
  readonly claim: string | undefined;
  readonly isDeadlock: boolean;
  readonly takenActions: readonly string[];
  /** The actions with other errors, at which TLC would stop. */
  readonly faultyActions: readonly string[];
}

interface Replay {
  readonly text: string;
  /** The paths of the modules that TLC has to find. */
  readonly modules: readonly string[];
  /** The faulty actions that cannot be turned off. */
  readonly risky: readonly string[];
}

/** `name` becomes that of the root module. Every other name in the file comes from the model, not from the trace. */
export function formatReplay(model: Outline, violation: Violation, name: string): Replay {
  const { spec, machine } = model as TlaModel;
  const { states, loop, lassoSteps } = violation.trace;
  const formatState = (textAt: (slot: number) => string): string =>
    `[${spec.variables.map((each, slot) => `${each.name} |-> ${textAt(slot)}`).join(",\n   ")}]`;
  const rows = states.map(({ values }) => `  ${formatState((slot) => formatValue(values[slot] ?? null))}`);
  const { listed, unlisted } = defineConstants(machine);
  const off = violation.faultyActions.filter((action) => mayTurnOff(action, spec, violation));
  const back = loop?.back ? loop.start + 1 : 0;
  // A loop can return to another state with the same `VIEW`, which the trace does not have.
  const view = back === 0 ? undefined : spec.view?.name;
  // A trace that was cut from a lasso leaves it to TLC to find a fair loop.
  const isFree = view ? "level = last + 1" : lassoSteps === undefined ? "FALSE" : "level > last";
  const text = `---- MODULE ${name} ----
\\* Keeps TLC on one trace of ${spec.name}.
EXTENDS ${spec.name}, ${name}_Values
CONSTANT Replay_Order
${unlisted}Replay_State ==
  ${formatState((slot) => spec.variables[slot]?.name ?? "")}
Replay_Constraint == Replay_Allows(Replay_State)
Replay_View == Replay_At(${view ?? "Replay_State"})
====

---- MODULE ${name}_Values ----
${["Integers", "Sequences", "TLC", "TLCExt"].map((module) => `LOCAL INSTANCE ${module}\n`).join("")}\
LOCAL MV(name) == TLCModelValue(name)
${listed}Replay_Trace == <<
${rows.join(",\n")}
>>
LOCAL level == TLCGet("level")
LOCAL last == Len(Replay_Trace)
LOCAL at == IF level <= last THEN level ELSE IF level = last + 1 THEN ${back} ELSE 0
Replay_At(view) == <<at, view>>
\\* The fingerprints come first, because TLC refuses to compare values of different kinds.
Replay_Allows(state) ==
  IF ${isFree} THEN TRUE
  ELSE at > 0 /\\ TLCFP(state) = TLCFP(Replay_Trace[at]) /\\ state = Replay_Trace[at]
====

---- CONFIG ${name} ----
${[...listConstants(spec, off), ...listSections(spec, violation)].join("\n")}
====
`;
  const risky = violation.faultyActions.filter((action) => !off.includes(action));
  return { text, modules: [spec.input, ...spec.input.modules].map((file) => file.name), risky };
}

/** False if the action contains one that the trace takes, as `Next` does, or is a part of one or of the claim. */
function mayTurnOff(action: string, { names }: Spec, { takenActions, claim }: Violation): boolean {
  const uses = (user: string, used: string): boolean => {
    const target = names.get(user);
    const reached = target ? [...reachedFrom([{ kind: "call", target, args: [], span: target.span }])] : [];
    // The name of a step has that of its instance in front.
    const bare = (name: string) => name.split("!").at(-1);
    return reached.some((expr) => expr.kind === "call" && bare(expr.target.name) === bare(used));
  };
  const isNeeded = takenActions.some((taken) => uses(action, taken) || uses(taken, action));
  return names.has(action) && !isNeeded && !(claim !== undefined && uses(claim, action));
}

/** Model values and most fields become strings, since their names could be keywords or operators. */
function formatValue(value: Datum): string {
  const { text } = notationOf("tla");
  const revive = (_: string, part: Datum): Datum => {
    if (typeof part !== "object" || part === null) return part;
    if ("variant" in part) return { variant: `MV(${text({ string: part.variant })})` };
    if (!("record" in part) || part.record.every(([field]) => /^[a-z]\w*$/.test(field))) return part;
    return { function: part.record.map(([field, each]) => [{ string: field }, each]) };
  };
  return text(JSON.parse(JSON.stringify(value), revive));
}

/** Defines the values of `--const`. One that cannot be listed, like `Nat`, keeps its text, and needs the spec. */
function defineConstants({ spec, heap, evaluator }: Machine): { listed: string; unlisted: string } {
  const definitions = { listed: "", unlisted: "" };
  for (const [name, target] of spec.names) {
    if (!Object.hasOwn(spec.input.constants, name)) continue;
    const term = evaluator.term({ kind: "call", target, args: [], span: target.span });
    const value = attempt(() => force(heap, evaluator.value(term)()));
    if (value !== undefined && isStorable(heap, value))
      definitions.listed += `Replay_Const_${name} == ${formatValue(toDatum(heap, value))}\n`;
    else definitions.unlisted += `Replay_Const_${name} ==\n${spec.input.constants[name]?.replace(/^/gm, "  ")}\n`;
  }
  return definitions;
}

function listConstants({ input }: Spec, off: readonly string[]): string[] {
  const { text } = input.config;
  const given = Object.keys(input.constants);
  const kept = (parseConfig(text, 0).config?.constants ?? []).filter(
    ({ module, name }) => module !== undefined || ![...given, ...off].includes(name.text),
  );
  // Strings from files and from the environment come last anyway, and may be private.
  const words = specOf({ ...input, data: undefined }).order.filter((word) => /^[^"\\\p{C}]*$/u.test(word));
  return [
    "\\* TLC sorts names and strings as it first meets them, and CHOOSE depends on that. This keeps the spec's order.",
    `CONSTANT Replay_Order = {${words.map((word) => `"${word}"`).join(", ")}}`,
    ...kept.map(({ span }) => `CONSTANT ${text.slice(span.start, span.end)}`),
    ...given.map((name) => `CONSTANT ${name} <- Replay_Const_${name}`),
    ...off.map((name) => `CONSTANT ${name} <- FALSE \\* It has an error, and the trace does not take it.`),
  ];
}

function listSections(spec: Spec, { claim, isDeadlock }: Violation): string[] {
  const sections: Record<string, readonly (Named | undefined)[]> = {
    SPECIFICATION: [spec.specification],
    INIT: [spec.init],
    NEXT: [spec.next],
    INVARIANT: [spec.invariants.find(({ name }) => name === claim)],
    PROPERTY: [spec.properties.find(({ name }) => name === claim)],
    ALIAS: [spec.alias],
    CONSTRAINT: spec.constraints,
    ACTION_CONSTRAINT: spec.actionConstraints,
  };
  return [
    `CHECK_DEADLOCK ${isDeadlock ? "TRUE" : "FALSE"}`,
    "VIEW Replay_View",
    "CONSTRAINT Replay_Constraint",
    ...Object.entries(sections).flatMap(([key, all]) => all.flatMap((each) => (each ? `${key} ${each.name}` : []))),
  ];
}
