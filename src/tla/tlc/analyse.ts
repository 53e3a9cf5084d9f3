import { type Diagnostic, inTextOrder, isError } from "../../core/base/diagnostic.js";
import type { Source } from "../../core/base/source.js";
import { guarded, type TextFile } from "../modules/index.js";
import { Levels } from "../modules/levels.js";
import { Loader, type ModuleFinder } from "../modules/loader.js";
import { codes } from "../modules/problems.js";

export interface Analysis {
  /** Each after those that it uses. */
  readonly modules: readonly { readonly name: string; readonly isBuiltIn: boolean }[];
  readonly syntaxErrors: readonly Diagnostic[];
  /** Modules that are missing, misnamed or in a cycle. */
  readonly fileErrors: readonly Diagnostic[];
  readonly semanticErrors: readonly Diagnostic[];
  readonly source: Source;
}

/** Finds the errors of a module without a configuration, as SANY does. PlusCal is only a comment. */
export function analyseModule(root: TextFile, finder: ModuleFinder, checksLevels: boolean): Analysis {
  const loader = new Loader(root, { ...finder, isPlusCalIgnored: true });
  loader.checksTheorems = true;
  const { problems } = loader;
  guarded(problems, 0, () => {
    if (loader.loadRoot() !== undefined && checksLevels) new Levels(loader, problems).checkAll();
  });
  const all = inTextOrder(problems.list);
  const errors = all.filter(isError);
  const syntaxErrors = errors.filter(({ code }) => code.startsWith("E08"));
  const fileErrors = all.filter(({ code }) => code === codes.module || code === codes.moduleName);
  return {
    modules: loader.modules.filter(({ outer }) => outer === undefined),
    syntaxErrors,
    fileErrors,
    semanticErrors: errors.filter((each) => !syntaxErrors.includes(each) && !fileErrors.includes(each)),
    source: loader.files.source,
  };
}
