import { scan } from "./tokens.js";

/** Returns the names of the models in a text without compiling it. Exact if the text has no syntax errors. */
export function declaredModels(text: string): readonly string[] {
  const { tokens } = scan(text);
  return tokens.flatMap(({ kind, text: name }, at) => {
    const [before, after] = [tokens[at - 1]?.text, tokens[at + 1]?.text];
    const isOfRun = tokens[at - 2]?.text === "in" && tokens[at - 4]?.text === "run";
    const isHead = ["{", "with", "like"].includes(after ?? "");
    return kind === "word" && before === "model" && !isOfRun && isHead ? [name] : [];
  });
}
