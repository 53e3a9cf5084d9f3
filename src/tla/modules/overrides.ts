import { joinCode } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import { EDITED_OVERRIDE, type Gap } from "../../core/contracts/remarks/gap.js";
import type { Definition, Expr, ModuleNote, Name, Named, Spec } from "../core.js";
import { reachedBy } from "../expressions.js";
import { libraryModule } from "../library/index.js";
import { passOn } from "./context.js";
import { Loader } from "./loader.js";
import { recognise } from "./published.js";
import { findEdited } from "./published-texts.js";
import type { Module } from "./scope.js";

/** The formulas that a check evaluates. */
interface Entries {
  /** Those of single claims. */
  readonly claims: readonly Named[];
  readonly others: readonly (Named | undefined)[];
}

/**
 * Gives built-in bodies to the operators that TLC overrides, in the files of community modules. An operator with
 * another text than the published one keeps its body, and has a gap.
 */
export class Overrides {
  readonly #published: Module[] = [];
  readonly #notesOnOwn: ModuleNote[] = [];
  /** The name of the operator, for each new body. */
  readonly #names = new Map<Expr, string>();
  /** The gap of each written body that TLC would replace. */
  readonly #gaps = new Map<Expr, Gap>();
  /** The offsets of the built-in texts that this has added to the file table. */
  readonly #starts: readonly number[];

  /** `followsTlc`: true if operators get built-in bodies whatever their texts are. */
  constructor(loader: Loader, { followsTlc }: { readonly followsTlc: boolean }) {
    const { files, modules } = loader;
    const first = files.nextStart;
    // Like Java code, a built-in body depends neither on the user's files nor on the configuration.
    const library = new Loader(files.root, { findModule: () => undefined }, files);
    const bodies = new Map<Expr, Expr>();
    for (const module of modules) {
      const namesake = module.isBuiltIn || module.outer ? undefined : recognise(module.syntax);
      if (namesake === undefined) continue;
      const { mayBeCopy, overridden, familiar } = namesake;
      const edited: string[] = [];
      for (const name of followsTlc && mayBeCopy ? overridden : familiar) {
        const written = module.names.get(name);
        if (written?.kind !== "definition") continue;
        const cause = followsTlc ? undefined : findEdited(written, modules);
        if (cause !== undefined) {
          this.#gaps.set(written.body, gapOf(module, name, cause));
          edited.push(name);
          continue;
        }
        const builtIn = library.library(module.name)?.names.get(name);
        if (builtIn?.kind !== "definition") continue;
        const body = bodyFor(written, builtIn);
        bodies.set(written.body, body);
        this.#names.set(body, name);
      }
      if (mayBeCopy && edited.length === 0) this.#published.push(module);
      else this.#notesOnOwn.push(mayBeCopy ? noteOnEdited(module, edited) : noteOnOwn(module, overridden));
    }
    // The copies that instances make share the body of their original.
    for (const definition of loader.definitions) definition.body = bodies.get(definition.body) ?? definition.body;
    this.#starts = files.source.others.map(({ start }) => start).filter((start) => start >= first);
  }

  usedBy({ claims, others }: Entries): Pick<Spec, "moduleNotes" | "moduleGaps" | "hasOverrides" | "unusedTexts"> {
    const reached = this.#names.size + this.#gaps.size === 0 ? [] : reachedBy([...claims, ...others]);
    const used = [...new Set(reached.flatMap((body) => this.#names.get(body) ?? []))].sort();
    const ofPublished = this.#published.length === 0 ? [] : [noteOnPublished(this.#published, used)];
    const moduleGaps = reached.flatMap((body): Gap | [] => {
      const gap = this.#gaps.get(body);
      if (gap === undefined || reachedBy(others).includes(body)) return gap ?? [];
      return { ...gap, claims: claims.filter((each) => reachedBy([each]).includes(body)).map(({ name }) => name) };
    });
    return {
      moduleNotes: [...ofPublished, ...this.#notesOnOwn],
      moduleGaps,
      hasOverrides: used.length > 0,
      unusedTexts: used.length > 0 ? [] : this.#starts,
    };
  }
}

function bodyFor({ parameters }: Definition, target: Definition): Expr {
  const { span } = target.body;
  const args = passOn(parameters, span);
  return target.body.kind === "native" ? { ...target.body, args } : { kind: "call", span, target, args };
}

function noteOnPublished(modules: readonly Module[], used: readonly string[]): ModuleNote {
  const names = joinCode(modules.map(({ name }) => name).sort());
  const subject = modules.length === 1 ? `${names} is the community module` : `${names} are the community modules`;
  const effect =
    used.length === 0
      ? ", and the model uses no operator that TLC overrides"
      : `: as in TLC, built-in code replaces the written ${joinCode(used)}`;
  const { span } = present(modules.at(-1)).syntax.name;
  return { code: "community module", span, message: subject + effect };
}

function noteOnOwn({ name, syntax }: Module, overridden: readonly string[]): ModuleNote {
  const inTlc = overridden.length === 0 ? "" : `, but TLC's overrides would replace its ${joinCode(overridden)}`;
  const message = `\`${name}\` is your own module, not the community module: it counts as it is written${inTlc}`;
  return { code: "own module", span: syntax.name.span, message };
}

function noteOnEdited({ name, syntax }: Module, edited: readonly string[]): ModuleNote {
  const what = "may be your own module, or a changed copy of the community module";
  const message = `\`${name}\` ${what}: TLC's overrides would replace its ${joinCode(edited)}`;
  return { code: "own module", span: syntax.name.span, message };
}

function gapOf(module: Module, operator: string, cause: Name): Gap {
  // The repair may delete only a file that a built-in module replaces.
  const name = cause.kind === "definition" && libraryModule(cause.module) !== undefined ? cause.module : module.name;
  const fault = name === module.name ? "is not the published text that TLC overrides" : `uses an edited \`${name}\``;
  const reason = `\`${operator}\` of \`${module.name}\` ${fault}`;
  const repair = `If \`${name}\` is your own module, rename it. To use the community module, delete \`${name}.tla\`.`;
  return { code: EDITED_OVERRIDE, reason, repair };
}
