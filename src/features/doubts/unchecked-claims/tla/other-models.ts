import { closureOf } from "../../../../core/base/closure.js";
import { namedModuleIn } from "../../../../core/base/config-expectations.js";
import type { Definition, Spec } from "../../../../tla/core.js";
import type { TextFile } from "../../../../tla/modules/index.js";
import { parseConfig } from "../../../../tla/syntax/config.js";

/*
 * Finds the definitions that other configurations of a project use. Their modules are only scanned for words, since
 * compiling them could take longer than the check.
 */

const COMMENT = /\\\*.*|\(\*[\s\S]*?(?:\*\)|$)/g;

interface ScannedModule {
  readonly imports: readonly string[];
  readonly words: ReadonlySet<string>;
  /** The words in each definition that starts a line. */
  readonly definitions: ReadonlyMap<string, readonly string[]>;
}

/** Returns those of the definitions that another configuration names, directly or through a module of its own. */
export function usedByOtherModels(
  spec: Spec,
  candidates: readonly Definition[],
  files: readonly TextFile[],
): readonly Definition[] {
  const own = [spec.input, ...spec.input.modules];
  const ownNames = own.map(stemOf);
  const modules = new Modules([...files.filter(({ name }) => /\.tla$/i.test(name)), ...own]);
  return files.flatMap((file) => {
    const config = /\.cfg$/i.test(file.name) ? parseConfig(file.text, 0).config : undefined;
    if (config === undefined) return [];
    const { invariants, properties, constraints, actionConstraints, possible, specification, init, next } = config;
    const entries = [...invariants, ...properties, ...constraints, ...actionConstraints, ...possible];
    const needed = [...entries, specification, init, next, ...config.constants.map(({ name }) => name)];
    const closure = modules.closureFor(
      file,
      needed.flatMap((each) => each?.text ?? []),
    );
    const listed = entries.map(({ text }) => text);
    const foreign = closure.filter((name) => !ownNames.includes(name)).map((name) => modules.scan(name));
    const used = closureOf(listed, (name) => foreign.flatMap(({ definitions }) => definitions.get(name) ?? []));
    const isDefinedThere = ({ span }: Definition) => closure.includes(stemOf(spec.source.fileAt(span.start).source));
    return candidates.filter((each) => used.has(each.name) && isDefinedThere(each));
  });
}

class Modules {
  readonly #texts: ReadonlyMap<string, string>;
  readonly #closures = new Map<string, readonly string[]>();
  readonly #scanned = new Map<string, ScannedModule>();

  constructor(files: readonly TextFile[]) {
    this.#texts = new Map(files.map((file) => [stemOf(file), file.text]));
  }

  /** Returns the modules that a configuration may load. If none has its name, they must have the needed words. */
  closureFor(config: TextFile, needed: readonly string[]): readonly string[] {
    const stem = stemOf({ name: namedModuleIn(config.text)?.text ?? config.name });
    if (this.#texts.has(stem)) return this.#closureOf(stem);
    const names = [...this.#texts.keys()];
    const fitting = names
      .map((name) => this.#closureOf(name))
      .filter((closure) => needed.every((word) => closure.some((name) => this.scan(name).words.has(word))));
    const [likely] = fitting
      .flat()
      .filter((name) => stem.includes(name))
      .sort((one, other) => other.length - one.length);
    return [...new Set(fitting.filter((closure) => likely === undefined || closure.includes(likely)).flat())];
  }

  scan(module: string): ScannedModule {
    return this.#scanned.getOrInsertComputed(module, () => {
      const text = (this.#texts.get(module) ?? "").replace(COMMENT, " ");
      // The definitions of a named instance have other names.
      const imports = text.match(/\bEXTENDS\s+\w+(\s*,\s*\w+)*|\bINSTANCE(?<!==\s*INSTANCE)\s+\w+/g) ?? [];
      const units = text.split(/^(?= *\w+ *(?:\(.*\) *)?==|THEOREM|LEMMA|====)/m).map(wordsIn);
      return {
        imports: imports.flatMap(wordsIn).filter((name) => this.#texts.has(name)),
        words: new Set(units.flat()),
        definitions: new Map(units.map((words) => [words[0] ?? "", words])),
      };
    });
  }

  #closureOf(root: string): readonly string[] {
    return this.#closures.getOrInsertComputed(root, () => [...closureOf([root], (name) => this.scan(name).imports)]);
  }
}

function wordsIn(text: string): readonly string[] {
  return text.match(/\w+/g) ?? [];
}

function stemOf({ name }: Pick<TextFile, "name">): string {
  return name.replace(/^.*[\\/]|\.(tla|cfg)$/gi, "");
}
