import { dataFilesMember, languageMember, type Outline } from "../core/contracts/outline.js";
import type { CheckResult, ClaimResult, Cut } from "../core/contracts/result.js";
import { selectClaims } from "../core/verdict/select-claims.js";
import type { Progress } from "./options.js";

/** Returns the result of a check whose search is lost, or has not begun. */
export function undecidedResult(
  model: Outline,
  claims: readonly string[] | undefined,
  cut: Cut,
  seconds: number,
  progress?: Progress,
): CheckResult {
  const selected = selectClaims(model, claims);
  const names = model.claims.filter((_, index) => selected.includes(index)).map(({ name }) => name);
  const gaps = model.misreadings?.filter((gap) => gap.claims?.some((name) => names.includes(name)) ?? true) ?? [];
  const open = { within: [], reason: undefined, trace: undefined, why: undefined };
  const deadlock = { ...open, kind: "deadlock", name: "deadlock", doc: undefined, span: undefined } as const;
  const { states = 0, steps = 0, depth = 0, queue = 0, isAmongInitial = false } = progress ?? {};
  return {
    ...languageMember(model),
    spec: model.name,
    file: model.source.name,
    ...dataFilesMember(model),
    ...(model.tla?.defaultConfig && { defaultConfig: model.tla.defaultConfig }),
    model: model.chosen?.name || undefined,
    constants: [],
    status: "incomplete",
    exact: false,
    counts: { states, initial: isAmongInitial ? states : 0, steps, depth, outside: 0 },
    cut,
    ...(gaps.length > 0 && { gaps }),
    ...(isAmongInitial && { isCutAmongInitial: true }),
    unexplored: queue,
    seconds,
    claims: [
      { ...deadlock, status: model.isDeadlockAllowed ? "not selected" : "undecided" },
      ...model.claims.map(({ kind, name, doc, span }, index): ClaimResult => {
        return { ...open, kind, name, doc, span, status: selected.includes(index) ? "undecided" : "not selected" };
      }),
    ],
    faults: [],
    remarks: [],
    constraints: [],
    engine: { name: "generated", refused: undefined },
    spilled: 0,
    symmetry: undefined,
  };
}
