/* Pieces of `.steps` text. Each expression is a name, a call, or in brackets, so it can stand anywhere. */

/** An error of any type. It stands for every value that TLA+ leaves open. */
export const ERROR = "head([])";

export const FAILED_ASSERTION = `(${ERROR} and true)`;

/** Marks a text whose value depends on the cut of `Nat`. */
export const CUT = "\uE003";

function chain(operator: string, neutral: string, decisive: string) {
  return (parts: Iterable<string>): string => {
    const kept: string[] = [];
    for (const part of parts) {
      if (part !== neutral) kept.push(part);
      if (part === decisive) break;
    }
    return kept.length < 2 ? (kept[0] ?? neutral) : `(${kept.join(` ${operator} `)})`;
  };
}

export const and = chain("and", "true", "false");
export const or = chain("or", "false", "true");
export const not = (p: string): string => (p === "true" ? "false" : p === "false" ? "true" : `(not ${p})`);
export const implies = (p: string, q: string): string => (p === "true" ? q : p === "false" ? "true" : `(${p} => ${q})`);
export const ifElse = (p: string, a: string, b: string): string => `(if ${p} then ${a} else ${b})`;
export const call = (id: string, args: readonly string[]): string => (args.length ? `${id}(${args.join(", ")})` : id);
export const wordsOf = (text: string): readonly string[] => text.match(/[A-Za-z]\w*/g) ?? [];
export const mentions = (text: string, id: string): boolean => new RegExp(`\\b${id}\\b`).test(text);
