import { present } from "../base/present.js";
import { storedReader } from "../base/sources/read-log.js";
import type { Instance } from "../engine/language.js";
import type { NamedValue } from "../engine/result.js";
import { programOf } from "../typed/interpreter/semantics/program.js";
import { compile } from "./compile.js";
import { interpret } from "./engine.js";
import { choiceOf, type Model } from "./model.js";

const WRITTEN_OUT = /^([\d_. ]+|\{[\w\s,]*\})$/;

export function instanceOf(model: Model): Instance {
  const { source, tree, constants } = model;
  const choice = choiceOf(model);
  return {
    given: choice.constants ?? {},
    free: valuesOf(model).filter((_, at) => WRITTEN_OUT.test(source.slice(present(constants[at]).value.span))),
    evaluate: (given) => {
      const options = { ...choice, constants: given, name: source.name, read: storedReader(tree.files) };
      const other = compile(source.text, options).model;
      return other && countGroups(other) >= countGroups(model) ? valuesOf(other) : undefined;
    },
  };
}

function valuesOf(model: Model): readonly NamedValue[] {
  return interpret(model, []).constants.map((value, at) => ({ name: present(model.constants[at]).name, value }));
}

function countGroups(model: Model): number {
  return programOf(model).members.filter(({ length }) => length > 1).length;
}
