/* Parses the TLA+ of the sweeps. It has no bulleted lists, instances or temporal formulas. */

export interface Node {
  /** A symbol, a keyword or the name of a form. */
  readonly form: string;
  readonly parts: readonly Node[];
  /** The names that it calls, binds or defines, the fields of a record, or the text of a literal. */
  readonly names: readonly string[];
}

const TOKEN = /"[^"]*"|\\[a-zA-Z]+|\(\+\)|\(-\)|<=>|\|->|>>_|\]_|\/\\|\\\/|<<|>>|[<>=]=|[-=:]>|\.\.|@@|\[\]|\w+|\S/g;

/** Infix operators, from the weakest to the strongest. */
const RANKS = [
  "=>",
  "<=>",
  "/\\ \\/",
  "= # < > <= >= \\in \\notin \\subseteq \\cdot",
  "@@",
  ":>",
  "\\cup \\cap \\",
  "..",
  "+ - % (+) (-) \\X",
  "* \\div \\o",
];
const INFIX = new Map(RANKS.flatMap((symbols, rank) => symbols.split(" ").map((symbol) => [symbol, rank])));
const TIGHTEST = RANKS.length;

/** The weakest rank inside the operand. */
const PREFIX: Readonly<Record<string, number>> = { "~": 3, ENABLED: 4, UNCHANGED: 4, SUBSET: 7, UNION: 7, DOMAIN: 7 };

export const node = (form: string, parts: readonly Node[], names: readonly string[] = []): Node => ({
  form,
  parts,
  names,
});
const tupleOrOnly = (items: readonly Node[]): Node => (items.length === 1 ? (items[0] as Node) : node("tuple", items));

export function parse(text: string): Node {
  const parser = new Parser(text);
  const whole = parser.expression();
  parser.expect("");
  return whole;
}

/** A form that binds names has its body first, and then its binders or definitions. */
class Parser {
  readonly #tokens: readonly string[];
  #at = 0;

  constructor(readonly text: string) {
    this.#tokens = text.match(TOKEN) ?? [];
  }

  expect(token: string): void {
    if (!this.#accept(token)) throw new Error(`expected ${token} instead of ${this.#peek()} in ${this.text}`);
  }

  expression(weakest = 0): Node {
    let left = this.#withSuffixes(this.#operand());
    while ((INFIX.get(this.#peek()) ?? -1) >= weakest) {
      const symbol = this.#take();
      left = node(symbol, [left, this.expression((INFIX.get(symbol) as number) + 1)]);
    }
    return left;
  }

  #peek(ahead = 0): string {
    return this.#tokens[this.#at + ahead] ?? "";
  }

  #take(): string {
    return this.#tokens[this.#at++] ?? "";
  }

  #accept(token: string): boolean {
    return this.#peek() === token && this.#take() === token;
  }

  #after(token: string): Node {
    this.expect(token);
    return this.expression();
  }

  #before(token: string): Node {
    const found = this.expression();
    this.expect(token);
    return found;
  }

  #list<T>(end: string, item: () => T): T[] {
    if (this.#accept(end)) return [];
    const items = [item()];
    while (this.#accept(",")) items.push(item());
    this.expect(end);
    return items;
  }

  #expressions(end: string): Node[] {
    return this.#list(end, () => this.expression());
  }

  #binders(end: string): Node[] {
    return this.#expressions(end).map(asBinder);
  }

  #key(): Node | undefined {
    if (this.#accept(".")) return node("literal", [], [`"${this.#take()}"`]);
    return this.#accept("[") ? tupleOrOnly(this.#expressions("]")) : undefined;
  }

  #withSuffixes(operand: Node): Node {
    if (this.#accept("'")) return this.#withSuffixes(node("'", [operand]));
    const key = this.#key();
    return key === undefined ? operand : this.#withSuffixes(node("apply", [operand, key]));
  }

  #operand(): Node {
    const token = this.#take();
    if (token in PREFIX) return node(token, [this.expression(PREFIX[token])]);
    switch (token) {
      case "(":
        return this.#before(")");
      case "-":
        return node("-", [node("literal", [], ["0"]), this.expression(TIGHTEST)]);
      case "IF":
        return node("IF", [this.expression(), this.#after("THEN"), this.#after("ELSE")]);
      case "CASE":
        return this.#arms();
      case "LET": {
        const definitions: Node[] = [];
        while (!this.#accept("IN")) definitions.push(this.#definition());
        return node("LET", [this.expression(), ...definitions]);
      }
      case "LAMBDA": {
        const names = this.#list(":", () => this.#take());
        return node("LAMBDA", [this.expression()], names);
      }
      case "\\A":
      case "\\E":
      case "CHOOSE": {
        const binders = this.#binders(":");
        return node(token, [this.expression(), ...binders]);
      }
      case "<<":
        return this.#inAngles();
      case "{":
        return this.#inBraces();
      case "[":
        return this.#inBrackets();
      default:
        if (/^["\d]/.test(token)) return node("literal", [], [token]);
        return node("call", this.#accept("(") ? this.#expressions(")") : [], [token]);
    }
  }

  #arms(): Node {
    if (this.#accept("OTHER")) return this.#after("->");
    return node("IF", [this.expression(), this.#after("->"), this.#accept("[]") ? this.#arms() : parse("Error")]);
  }

  #definition(): Node {
    while (this.#accept("RECURSIVE")) this.#operand();
    const name = this.#take();
    const binders = this.#accept("[") ? this.#binders("]") : [];
    const parameters = this.#accept("(") ? this.#expressions(")").flatMap(({ names }) => names) : [];
    let body = this.#after("==");
    if (binders.length > 0) body = node("function", [body, ...binders]);
    if (parameters.length > 0) body = node("LAMBDA", [body], parameters);
    return node("definition", [body], [name]);
  }

  #inAngles(): Node {
    if (this.#accept(">>")) return node("tuple", []);
    const first = this.expression();
    if (this.#accept(">>_")) return node("angle", [first, this.#operand()]);
    this.#accept(",");
    return node("tuple", [first, ...this.#expressions(">>")]);
  }

  #inBraces(): Node {
    if (this.#accept("}")) return node("set", []);
    const first = this.expression();
    if (this.#accept(":")) {
      if (first.form === "\\in") return node("filter", [this.#before("}"), asBinder(first)]);
      return node("image", [first, ...this.#binders("}")]);
    }
    this.#accept(",");
    return node("set", [first, ...this.#expressions("}")]);
  }

  #inBrackets(): Node {
    const sign = this.#peek(1);
    if (sign === "|->" || sign === ":") {
      const names: string[] = [];
      const values = this.#list("]", () => {
        names.push(`"${this.#take()}"`);
        return this.#after(sign);
      });
      return node(sign === ":" ? "records" : "record", values, names);
    }
    const first = this.expression();
    if (this.#accept("]_")) return node("box", [first, this.#operand()]);
    if (this.#accept("->")) return node("->", [first, this.#before("]")]);
    if (this.#accept("EXCEPT")) {
      const updates = this.#list("]", () => this.#update());
      return updates.reduce((subject, update) => node("EXCEPT", [subject, ...update]), first);
    }
    this.#accept(",");
    const binders = [asBinder(first), ...this.#binders("|->")];
    return node("function", [this.#before("]"), ...binders]);
  }

  /** Returns the new value, and then the keys of its path. */
  #update(): Node[] {
    this.expect("!");
    const path: Node[] = [];
    for (let key = this.#key(); key !== undefined; key = this.#key()) path.push(key);
    return [this.#after("="), ...path];
  }
}

function asBinder({ parts }: Node): Node {
  const [pattern, set] = parts as [Node, Node];
  if (pattern.form !== "tuple") return node("name binder", [set], pattern.names);
  const components = pattern.parts.flatMap(({ names }) => names);
  return node("tuple binder", [set], components);
}
