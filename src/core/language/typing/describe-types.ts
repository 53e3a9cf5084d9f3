import { boundText } from "../errors/quote-expression.js";
import type { Type } from "./typed-spec.js";
import type { Unifier } from "./unify.js";

/** Describes types with the names that the file declares for them. */
export class TypeDescriber {
  /** Names of declared types, by the identity of the type. */
  readonly aliases = new Map<Type, string>();

  constructor(readonly types: Unifier) {}

  /** Returns a type in the syntax of the language, "set of Proc"; `_` for unknown parts. */
  text(type: Type): string {
    const t = this.types.prune(type);
    const alias = this.aliases.get(t);
    if (alias !== undefined) return alias;
    switch (t.kind) {
      case "bool":
        return t.kind;
      case "int":
        return t.instant ? "time" : "int";
      case "range":
        return `${boundText(t.low)}..${t.high === undefined ? "" : boundText(t.high)}`;
      case "variants":
      case "symmetric":
        return t.declaration.name.text;
      case "record":
        return `{${t.fields.map((field) => `${field.name}: ${this.text(field.type)}`).join(", ")}}`;
      case "tuple":
        return `(${t.items.map((item) => this.text(item)).join(", ")})`;
      case "option":
        return `${this.#optionOperand(t.of)}?`;
      case "set":
        return `set of ${this.#operand(t.of)}`;
      case "seq":
        return `seq of ${this.#operand(t.of)}`;
      case "function":
        return `${this.#operand(t.key)} -> ${this.text(t.value)}`;
      case "unknown":
        return "_";
    }
  }

  #optionOperand(type: Type): string {
    const t = this.types.prune(type);
    return t.kind === "range" && !this.aliases.has(t) ? `(${this.text(t)})` : this.#operand(t);
  }

  #operand(type: Type): string {
    const t = this.types.prune(type);
    return t.kind === "function" && !this.aliases.has(t) ? `(${this.text(t)})` : this.text(t);
  }

  /** Describes a value of the type: "a set of Proc", "an int". */
  value(type: Type): string {
    const t = this.types.prune(type);
    if (this.aliases.has(t)) return withArticle(this.text(t));
    switch (t.kind) {
      case "range":
        return `a number in ${this.text(t)}`;
      case "record":
        return `a record ${this.text(t)}`;
      case "tuple":
        return `a tuple ${this.text(t)}`;
      case "function":
        return `a function ${this.text(t)}`;
      case "set":
        return this.types.prune(t.of).kind === "unknown" ? "a set" : `a ${this.text(t)}`;
      case "seq":
        return this.types.prune(t.of).kind === "unknown" ? "a sequence" : `a ${this.text(t)}`;
      case "option":
        return this.types.prune(t.of).kind === "unknown" ? "`none`" : withArticle(this.text(t));
      case "unknown":
        return "something else";
      default:
        return withArticle(this.text(t));
    }
  }
}

function withArticle(text: string): string {
  return `${/^[aeioAEIO]/.test(text) ? "an" : "a"} ${text}`;
}
