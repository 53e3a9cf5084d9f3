const EQUATION = /^(forall [^:]*: )?([^=:]+) == ([^=:]+)$/;
const INDICATOR = /^(?:(\d+) \* )?\(if (\S+) at (\S+) then 1 else 0\)$/;
/** With one of these, a part between two plus signs may not be a summand of the equation. */
const NOT_A_SUMMAND = /\b(?:if|and|or|not|for)\b|\([^)]*$|\[[^\]]*$/;

/**
 * Words an equation of the finder that counts the labels of one process as equivalent implications:
 * `(if P at b then 1 else 0) == x` is `P at b => x == 1` and `not P at b => x == 0`. Any other formula stays.
 */
export function splitByLabels(formula: string): readonly string[] {
  const [, quantifier = "", ...sides] = EQUATION.exec(formula) ?? [];
  const processes = new Set<string>();
  /** What each label adds to the right side. */
  const gains = new Map<string, number>();
  const [left, right]: [string[], string[]] = [[], []];
  for (const [index, side] of sides.entries())
    for (const summand of side.split(" + ")) {
      const [, factor = 1, owner, label] = INDICATOR.exec(summand) ?? [];
      if (owner === undefined || label === undefined) (index === 0 ? left : right).push(summand);
      else {
        processes.add(owner);
        gains.set(label, (gains.get(label) ?? 0) + (index === 0 ? -1 : 1) * Number(factor));
      }
    }
  if (processes.size !== 1 || [...left, ...right].some((part) => NOT_A_SUMMAND.test(part))) return [formula];
  const isNumber = (summand: string): boolean => /^\d+$/.test(summand);
  const total = (side: readonly string[]) => side.filter(isNumber).reduce((sum, each) => sum + Number(each), 0);
  const print = (side: readonly string[], added: number) =>
    [...side.filter((each) => !isNumber(each)), ...(added > 0 ? [added] : [])].join(" + ") || "0";
  const equation = (gain: number): string => {
    const excess = gain + total(right) - total(left);
    const printed = [print(left, -excess), print(right, excess)];
    return (left.every(isNumber) ? printed.reverse() : printed).join(" == ");
  };
  const at = (labels: readonly string[]) =>
    `${[...processes]} at ${labels.length === 1 ? labels : `{${labels.join(", ")}}`}`;
  const byGain = new Map<number, string[]>();
  for (const [label, gain] of gains) byGain.getOrInsert(gain, []).push(label);
  const cases = [...byGain].map(([gain, labels]) => `${at(labels)} => ${equation(gain)}`);
  return [...cases, `not ${at([...gains.keys()])} => ${equation(0)}`].map((each) => quantifier + each);
}
