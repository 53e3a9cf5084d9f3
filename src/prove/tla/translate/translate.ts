import type { Spec } from "../../../tla/core.js";
import { refuse, type TranslateOptions, type Translation } from "./translation.js";

/** @throws Untranslatable */
export function translate(spec: Spec, _options: TranslateOptions = {}): Translation {
  return refuse(`the module ${spec.name}`);
}
