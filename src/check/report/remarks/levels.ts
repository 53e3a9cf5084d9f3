import type { Remark, RemarkLevel } from "../../../core/contracts/remark.js";

interface LevelRule {
  /** What `--strict` makes of a verdict with such a remark. */
  readonly strict: "fails" | "incomplete" | "holds";
  /** True if even a short report, like that of `test`, shows it beside its claims. */
  readonly qualifies: boolean;
}

export const LEVELS: Readonly<Record<RemarkLevel, LevelRule>> = {
  doubt: { strict: "fails", qualifies: true },
  open: { strict: "incomplete", qualifies: true },
  caveat: { strict: "holds", qualifies: true },
  assumption: { strict: "holds", qualifies: false },
  note: { strict: "holds", qualifies: false },
};

export function levelOf({ level }: Pick<Remark, "level">): RemarkLevel {
  return Object.hasOwn(LEVELS, level) ? (level as RemarkLevel) : "caveat";
}

/** Returns what `--strict` makes of a *holds* with these remarks. */
export function strictStatusOf(remarks: readonly Pick<Remark, "level">[]): LevelRule["strict"] {
  const statuses = remarks.map((remark) => LEVELS[levelOf(remark)].strict);
  if (statuses.includes("fails")) return "fails";
  return statuses.includes("incomplete") ? "incomplete" : "holds";
}
