import { present } from "../../../../core/base/present.js";
import type { Expr, ExprNode } from "../../../../core/model/expressions.js";
import { arithmetic, call, closed, type Formula, infix, prefix, tight, unprintable, within } from "./formula.js";
import { contentOf, type Known, keyOf, setOf, type Values } from "./values.js";

interface Context {
  readonly values: Values;
  print(expr: Expr, expected: Known): Formula;
  fresh(wish: string): string;
}

export function printBuiltin(
  { name, arguments: given }: ExprNode<"builtin">,
  expected: Known,
  { values, print, fresh }: Context,
): Formula {
  const first = print(present(given[0]), name === "powerset" ? contentOf(expected) : undefined);
  const content = contentOf(first.of);
  const rest = given.slice(1).map((each) => print(each, name === "append" ? content : undefined));
  switch (name) {
    case "size":
    case "len":
      return call(name === "size" ? "Cardinality" : "Len", first);
    case "head":
      return { ...call("Head", first), of: content };
    case "last":
      return closed(`${tight(first)}[Len(${first.text})]`, content);
    case "tail":
    case "append":
    case "slice":
      return { ...call({ tail: "Tail", append: "Append", slice: "SubSeq" }[name], first, ...rest), of: first.of };
    case "least":
    case "greatest":
      return arithmetic(first, name === "least" ? "min" : "max", present(rest[0]));
    case "domain":
      return { ...prefix("DOMAIN", first), of: setOf(keyOf(first.of)) };
    case "powerset":
      return { ...prefix("SUBSET", first), of: setOf(first.of) };
    case "range": {
      const key = fresh("i");
      const all = closed(`{${tight(first)}[${key}] : ${key} \\in DOMAIN ${tight(first)}}`, setOf(content));
      if (content?.kind !== "option") return all;
      return { ...infix("set", "\\", all, closed(`{${values.atom(content.none).text}}`)), of: all.of };
    }
    case "min":
    case "max": {
      const [m, n, set] = [fresh("m"), fresh("n"), within("relation", first)];
      return closed(`(CHOOSE ${m} \\in ${set} : \\A ${n} \\in ${set} : ${m} ${name === "min" ? "<=" : ">="} ${n})`);
    }
    case "sum":
      return unprintable();
  }
}
