import { asMisreading, didYouMean, type Hint, joinList, suggestionHint, warning } from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";
import { suggest } from "../../core/base/suggest.js";
import type { Declaration, Definition, Expr, Parameter } from "../core.js";
import type * as ast from "../syntax/ast.js";
import { builtIns } from "./built-ins.js";
import { type Context, definitionOf, describeEntry, freshParameters, passOn } from "./context.js";
import { describeArity, integerOf } from "./expressions.js";
import type { Levels } from "./levels.js";
import { codes, countArguments, quote } from "./problems.js";
import { arityOf, type Entry } from "./scope.js";
import { Level, levelNames } from "./uses.js";

type Target = Declaration | Definition;
/** Returns the new body for the parameters of what is replaced. */
type Meaning = (parameters: readonly Parameter[]) => Expr;

/** A value of `--const`. `expr` is undefined if it has an error. */
export interface Given {
  readonly name: ast.Name;
  readonly expr: Expr | undefined;
}

/** A name to which the configuration gives a value, and which that module lacks. */
interface UnknownName extends ast.Name {
  readonly module: Context["module"];
  readonly arity: number;
}

function describeUnknown(names: string | readonly string[], owner: string): string {
  return `\`${owner}\` has no constant or definition ${joinList([names].flat().map(quote), "or")}`;
}

/** Applies the CONSTANT section of a configuration, and the values of `--const`, to the modules. */
export class Constants {
  /** For each name that `<-` or `=` replaces, the level of its replacement. */
  readonly replaced = new Map<Target, number>();
  readonly #inModules = new Map<Definition, Meaning>();
  readonly #inRoot = new Map<Target, Meaning>();
  /** The names that have an entry with an error. */
  readonly #failed = new Set<string>();
  readonly #unknown: UnknownName[] = [];

  constructor(
    private readonly context: Context,
    private readonly levels: Levels,
  ) {}

  bind(entries: readonly ast.ConfigConstant[], given: readonly Given[], configSpan: Span): void {
    const onCommandLine = new Set(given.map(({ name }) => name.text));
    const effective = entries.filter(({ module, name }) => module !== undefined || !onCommandLine.has(name.text));
    const groups = Map.groupBy(effective, ({ module, name }) => `${module?.text ?? ""} ${name.text}`);
    for (const group of groups.values()) this.#bindGroup(group, groups);
    for (const each of given) this.#bindGiven(each);
    this.#reportMissing(configSpan);
    this.#apply();
  }

  #bindGroup(group: readonly ast.ConfigConstant[], all: ReadonlyMap<string, readonly ast.ConfigConstant[]>): void {
    const { problems } = this.context;
    const entry = group.findLast(({ kind }) => kind === "override") ?? (group.at(-1) as ast.ConfigConstant);
    const cases = group.filter((each) => each.kind === "value").filter(({ operands }) => operands.length > 0);
    const isTable = entry.kind === "value" && entry.operands.length > 0;
    const others = group.filter((each) => each !== entry && !(isTable && cases.includes(each as never)));
    for (const { name } of others.filter((each) => contentOf(each) !== contentOf(entry))) {
      problems.report(codes.noEffect, name.span, `this value of ${quote(name.text)} has no effect`, {
        notes: [{ message: "this one replaces it", span: entry.span }],
      });
    }
    const target = this.#findTarget(entry);
    const meaning =
      target && (entry.kind === "override" ? this.#override(entry, target, all) : this.#value(entry, target, cases));
    if (target === undefined || meaning === undefined) this.#failed.add(entry.name.text);
    else if (entry.module !== undefined && target.kind === "definition") this.#inModules.set(target, meaning);
    else this.#replace(target, meaning);
  }

  /** An extended definition is one definition, even if `EXTENDS` has copied it. */
  #replace(target: Target, meaning: Meaning): void {
    this.#inRoot.set(target, meaning);
    const original = this.context.loader.originals.get(target);
    if (original === undefined) return;
    this.replaced.set(original, this.replaced.get(target) ?? Level.constant);
    this.#replace(original, meaning);
  }

  #findTarget(entry: ast.ConfigConstant): Target | undefined {
    const { loader, problems, module: root } = this.context;
    const { name, module: written } = entry;
    const code = entry.kind === "override" ? codes.constant : codes.noEffect;
    const module = written === undefined ? root : loader.modules.find((each) => each.name === written.text);
    if (module === undefined) {
      const { text, span } = written as ast.Name;
      const names = loader.modules.map((each) => each.name);
      const hint = suggestionHint(text, names);
      const message = `the spec uses no module \`${text}\``;
      if (code === codes.noEffect && hint !== undefined) this.#reportDropped(name.text, span, message, hint);
      else problems.report(code, span, message, { hint });
      return undefined;
    }
    // `a = a` only introduces a model value.
    const isModelValue = entry.kind === "value" && entry.value.kind === "modelValue" && entry.value.name === name.text;
    const found = module.names.get(name.text);
    if (found?.kind === "definition" || (found?.kind === "constant" && written === undefined)) return found;
    if (found !== undefined) {
      const hint = found.kind === "variable" ? "a variable gets its first value in the initial predicate" : undefined;
      const message = `the configuration cannot replace ${quote(name.text)}, which is ${describeEntry(found)}`;
      const whole = written ? `${message} of \`${module.name}\`` : message;
      if (code === codes.noEffect && !isModelValue) this.#reportDropped(name.text, name.span, whole, hint);
      else problems.report(code, name.span, whole, { hint });
    } else if (entry.kind === "override") this.#reportUnknown(code, name, module);
    else if (!isModelValue) this.#unknown.push({ ...name, module, arity: entry.operands.length });
    return undefined;
  }

  /** Warns of a value that was meant for a name of the spec, and has not reached it. */
  #reportDropped(name: string, span: Span, message: string, hint: Hint | undefined): void {
    const reason = `the configuration's value for ${quote(name)} has no effect`;
    this.context.problems.add(asMisreading(warning(codes.noEffect, span, message, { hint }), reason));
  }

  /** Names that are like none in the spec are probably left over from another model. They share one warning. */
  #reportIdle(names: readonly UnknownName[]): void {
    const left: UnknownName[] = [];
    for (const name of names) {
      const { text, span, module } = name;
      const hint = this.#hintAtSetting(name);
      const isLikeNone = !this.#hintAtHome(text, () => true) && suggest(text, module.names.keys()) === undefined;
      if (hint !== undefined) this.#reportDropped(text, span, describeUnknown(text, module.name), hint);
      else if (isLikeNone && module === this.context.module) left.push(name);
      else this.#reportUnknown(codes.noEffect, name, module);
    }
    const [first] = left;
    const texts = left.map(({ text }) => text);
    if (first) this.context.problems.report(codes.noEffect, first.span, describeUnknown(texts, first.module.name));
  }

  /** Names a definition for which the value was probably meant. */
  #hintAtSetting(name: UnknownName): Hint | undefined {
    const { text, module } = name;
    const isOpen = (each: Entry): boolean =>
      each.kind === "definition" && !this.#inRoot.has(each) && !this.#inModules.has(each);
    const isSetting = (each: Entry): boolean =>
      each.kind === "definition" &&
      isOpen(each) &&
      arityOf(each) === name.arity &&
      !this.context.loader.homeOf(each)?.isBuiltIn &&
      this.levels.ofExpr(each.body) === Level.constant;
    // `MAX_RETRIES` is like `MaxRetries`.
    const plainly = (word: string): string => word.replaceAll("_", "").toLowerCase();
    const settings = new Map(
      [...module.names].flatMap(([key, each]) => (isSetting(each) ? [[plainly(key), key]] : [])),
    );
    const similar = settings.get(suggest(plainly(text), settings.keys()) ?? "");
    return this.#hintAtHome(text, isOpen) ?? didYouMean(similar, text);
  }

  /** Names a module that defines what the root module lacks. */
  #hintAtHome(text: string, isWanted: (entry: Entry) => boolean): string | undefined {
    const home = this.context.loader.modules.find(({ names }) => names.has(text) && isWanted(names.get(text) as Entry));
    return home && `to replace the definition in \`${home.name}\`, write \`${text} <- [${home.name}] …\``;
  }

  #reportUnknown(code: string, { text, span }: ast.Name, owner: Context["module"]): void {
    const { loader, problems, module } = this.context;
    const untranslated = code === codes.constant ? loader.untranslatedIn(module) : undefined;
    if (untranslated !== undefined) problems.addAll(untranslated);
    else {
      problems.report(code, span, describeUnknown(text, owner.name), () => {
        const elsewhere = this.#hintAtHome(text, ({ kind }) => kind === "definition");
        return { hint: elsewhere ?? suggestionHint(text, owner.names.keys()) };
      });
    }
  }

  #override(
    entry: ast.ConfigConstant & { kind: "override" },
    target: Target,
    all: ReadonlyMap<string, readonly ast.ConfigConstant[]>,
  ): Meaning | undefined {
    const { module } = this.context;
    const { text, span } = entry.definition;
    const fail = (message: string, hint?: string): undefined => {
      this.context.problems.report(codes.constant, span, message, { hint });
    };
    const builtIn = builtIns.get(text);
    // As in TLC, `Action <- FALSE` replaces an operator with any parameters.
    if (builtIn?.arity === 0) {
      this.replaced.set(target, Level.constant);
      return () => builtIn.make(span, []);
    }
    const other = module.names.get(text);
    if (other === undefined) {
      this.#reportUnknown(codes.constant, entry.definition, module);
      return undefined;
    }
    if (other.kind !== "definition" && other.kind !== "constant") {
      return fail(`${quote(text)} is ${describeEntry(other)}, but \`<-\` needs a definition`);
    }
    if (other === target || all.get(`${entry.module?.text ?? ""} ${text}`)?.some(({ kind }) => kind === "override")) {
      return fail(`${quote(text)} is itself replaced by \`<-\``, "name the definition that replaces it");
    }
    const [mine, theirs] = [aritiesOf(target), aritiesOf(other)];
    if (mine.length !== theirs.length) {
      return fail(
        `${quote(target.name)} takes ${countArguments(mine.length)}, but ${quote(text)} takes ${theirs.length}`,
      );
    }
    if (mine.join() !== theirs.join()) return fail(`${quote(target.name)} and ${quote(text)} take different operators`);
    const level = other.kind === "definition" ? this.levels.of(other) : Level.constant;
    if (target.kind === "constant" && target.arity === 0 && level > Level.constant) {
      return fail(`${quote(text)} is ${levelNames[level]}, and cannot replace the constant ${quote(target.name)}`);
    }
    this.replaced.set(target, level);
    return (parameters) => ({ kind: "call", span, target: other, args: passOn(parameters, span) });
  }

  #value(
    entry: ast.ConfigConstant & { kind: "value" },
    target: Target,
    cases: readonly (ast.ConfigConstant & { kind: "value" })[],
  ): Meaning | undefined {
    this.replaced.set(target, Level.constant);
    if (entry.operands.length === 0) return () => literal(entry.value);
    const arities = aritiesOf(target);
    const wrong = cases.find(({ operands }) => operands.length !== arities.length || arities.some(Boolean));
    if (wrong !== undefined) {
      const message = describeArity(target.name, arities.length, wrong.operands.length);
      this.context.problems.report(codes.constant, wrong.name.span, message);
      return undefined;
    }
    return (parameters) => {
      const arms = cases.map(({ operands, value, span }) => {
        const items = passOn(parameters, span).map((left, index): Expr => {
          return { kind: "binary", span, operator: "equal", left, right: literal(operands[index] as ast.ConfigValue) };
        });
        return { guard: { kind: "and", span, items } as const, value: literal(value) };
      });
      return { kind: "case", span: entry.span, arms, other: undefined };
    };
  }

  #bindGiven({ name, expr }: Given): void {
    const { module, problems } = this.context;
    const target = module.names.get(name.text);
    this.#failed.add(name.text);
    if (target?.kind !== "constant" && target?.kind !== "definition") {
      this.#reportUnknown(codes.constant, name, module);
    } else if (arityOf(target) > 0) {
      problems.report(codes.constant, name.span, `${quote(name.text)} is an operator, but \`--const\` gives a value`, {
        hint: `replace it in the configuration: \`${name.text} <- Definition\``,
      });
    } else if (expr !== undefined && this.levels.ofExpr(expr) > Level.constant) {
      problems.report(codes.constant, expr.span, `the value of ${quote(name.text)} is not constant`);
    } else if (expr !== undefined) {
      this.replaced.set(target, Level.constant);
      this.#replace(target, () => expr);
    }
  }

  #reportMissing(configSpan: Span): void {
    const { module, problems, loader } = this.context;
    const missing = module.declarations.filter(
      (each) => each.kind === "constant" && !this.#inRoot.has(each) && !this.#failed.has(each.name),
    );
    const unknown = new Map(this.#unknown.map((name) => [name.text, name]));
    const configName = missing.length === 0 ? "" : loader.files.source.fileAt(configSpan.start).source.name;
    for (const { name, arity, span } of missing) {
      problems.report(codes.constant, span, describeMissing(name), () => {
        const similar = unknown.get(suggest(name, unknown.keys()) ?? "");
        if (similar !== undefined) {
          unknown.delete(similar.text);
          const notes = [{ message: `the configuration gives one to ${quote(similar.text)}`, span: similar.span }];
          return { notes, hint: `did you mean ${quote(name)} there?` };
        }
        if (name === "defaultInitValue")
          return { hint: `add \`CONSTANT ${name} = ${name}\` to ${configName}, for variables without a first value` };
        const values = `\`CONSTANT ${name} = …\` to ${configName}, with a value like \`3\` or \`{a, b}\``;
        if (arity === 0) return { hint: `add ${values}, or pass \`--const ${name}=…\`` };
        return {
          hint: `define an operator for it, and add \`CONSTANT ${name} <- Operator\` to ${configName}`,
        };
      });
    }
    this.#reportIdle([...unknown.values()]);
  }

  #apply(): void {
    const { loader, module } = this.context;
    const bodies = new Map([...this.#inModules].map(([each, meaning]) => [each.body, meaning(each.parameters)]));
    if (bodies.size > 0) for (const each of loader.definitions) each.body = bodies.get(each.body) ?? each.body;
    for (const [target, meaning] of this.#inRoot) {
      if (target.kind === "definition") target.body = meaning(target.parameters);
      else {
        const parameters = freshParameters(target.arity, target.span);
        const name = { text: target.name, span: target.span };
        target.definition = { ...definitionOf(name, module.name, meaning(parameters)), parameters };
      }
    }
  }
}

export function describeMissing(constant: string): string {
  return `the constant ${quote(constant)} has no value`;
}

function aritiesOf(target: Target): readonly number[] {
  return target.kind === "definition" ? target.parameters.map(({ arity }) => arity) : Array(target.arity).fill(0);
}

function literal(value: ast.ConfigValue): Expr {
  const { span } = value;
  if (value.kind === "set") return { kind: "set", span, items: value.items.map(literal) };
  if (value.kind !== "number") return value;
  return integerOf(value.value, span);
}

function contentOf(entry: ast.ConfigConstant): string {
  return JSON.stringify(entry, (key, value) => (key === "span" ? undefined : value));
}
