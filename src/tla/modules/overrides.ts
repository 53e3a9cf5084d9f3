import { joinCode } from "../../base/diagnostic.js";
import { present } from "../../base/present.js";
import type { Gap } from "../../engine/remarks/gap.js";
import type { Definition, Expr, ModuleNote, Named, Spec } from "../core.js";
import { reachedBy } from "../expressions.js";
import { passOn } from "./context.js";
import { Loader } from "./loader.js";
import { type Namesake, recognise } from "./published.js";
import type { Module } from "./scope.js";

/** Gives built-in bodies to the operators that TLC overrides, in the files of community modules. */
export class Overrides {
  readonly #published: Module[] = [];
  readonly #notesOnOwn: ModuleNote[] = [];
  /** The name of the operator, for each new body. */
  readonly #names = new Map<Expr, string>();
  /** The gap of each written body that may be a published one. */
  readonly #gaps = new Map<Expr, Gap>();
  /** The offsets of the built-in texts that this has added to the file table. */
  readonly #starts: readonly number[];

  /** `followsTlc`: true if the doubtful operators get built-in bodies, too. */
  constructor(loader: Loader, { followsTlc }: { readonly followsTlc: boolean }) {
    const { files } = loader;
    const first = files.nextStart;
    // Like Java code, a built-in body depends neither on the user's files nor on the configuration.
    const library = new Loader(files.root, { findModule: () => undefined }, files);
    const bodies = new Map<Expr, Expr>();
    for (const module of loader.modules) {
      const namesake = module.isBuiltIn || module.outer ? undefined : recognise(module.syntax, files.source);
      if (namesake === undefined) continue;
      const { origin, overridden } = namesake;
      const doubtful = followsTlc ? [] : namesake.doubtful;
      for (const name of doubtful) {
        const written = module.names.get(name);
        if (written?.kind === "definition") this.#gaps.set(written.body, gapOf(module, name));
      }
      if (origin === "own" || (origin === "unclear" && !followsTlc)) {
        this.#notesOnOwn.push(noteOnOwn(module, namesake));
        continue;
      }
      this.#published.push(module);
      for (const name of overridden.filter((each) => !doubtful.includes(each))) {
        const [written, builtIn] = [module, library.library(module.name)].map((each) => each?.names.get(name));
        if (written?.kind !== "definition" || builtIn?.kind !== "definition") continue;
        const body = bodyFor(written, builtIn);
        bodies.set(written.body, body);
        this.#names.set(body, name);
      }
    }
    // The copies that instances make share the body of their original.
    for (const definition of loader.definitions) definition.body = bodies.get(definition.body) ?? definition.body;
    this.#starts = files.source.others.map(({ start }) => start).filter((start) => start >= first);
  }

  /** `entries` are the formulas that a check evaluates. */
  usedBy(
    entries: readonly (Named | undefined)[],
  ): Pick<Spec, "moduleNotes" | "moduleGaps" | "hasOverrides" | "unusedTexts"> {
    const reached = this.#names.size + this.#gaps.size === 0 ? [] : reachedBy(entries);
    const called = reached.flatMap((expr) =>
      expr.kind === "call" && expr.target.kind === "definition" ? expr.target.body : [],
    );
    const used = [...new Set(called.flatMap((body) => this.#names.get(body) ?? []))].sort();
    const ofPublished = this.#published.length === 0 ? [] : [noteOnPublished(this.#published, used)];
    return {
      moduleNotes: [...ofPublished, ...this.#notesOnOwn],
      moduleGaps: [...new Set(called.flatMap((body) => this.#gaps.get(body) ?? []))],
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

function noteOnOwn({ name, syntax }: Module, { origin, overridden }: Namesake): ModuleNote {
  const inTlc = overridden.length === 0 ? "" : `, but TLC's overrides would replace its ${joinCode(overridden)}`;
  const what =
    origin === "own"
      ? "is your own module, not the community module"
      : "may be your own module, or a changed copy of the community module";
  const message = `\`${name}\` ${what}: it counts as it is written${inTlc}`;
  return { code: "own module", span: syntax.name.span, message };
}

function gapOf({ name }: Module, operator: string): Gap {
  const reason = `\`${operator}\` of \`${name}\` may be your own operator, or the published one that TLC overrides`;
  const repair = `If \`${name}\` is your own module, rename it. To use the community module, delete \`${name}.tla\`.`;
  return { code: "own module", reason, repair };
}
