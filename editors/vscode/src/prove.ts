import { basename, dirname, join, relative, sep } from "node:path";
import { ProcessExecution, Task, TaskScope, tasks, Uri, window, workspace } from "vscode";
import { pairOf } from "../../../src/cli/lsp/tla-models.js";
import { languageOfFile } from "../../../src/core/contracts/language.js";

export interface Prover {
  /** The path of Node. */
  readonly runtime: string;
  /** The script of the command. */
  readonly module: string;
  /** Returns the constants that `--every` accepts. */
  constantsOf(uri: string, model: string | undefined): Promise<readonly string[]>;
}

/** The latest choice of constants, by document. */
const choices = new Map<string, readonly string[]>();

/** Runs `everystep prove` as a task, whose terminal shows the progress and the report. Default: the active document. */
export async function prove(prover: Prover, given?: string | Uri, name?: unknown): Promise<void> {
  const uri = typeof given === "string" ? Uri.parse(given) : (given ?? window.activeTextEditor?.document.uri);
  if (uri === undefined) return;
  if (!workspace.isTrusted)
    return void window.showErrorMessage("Trust this workspace to prove a spec: the solver Z3 is loaded from it.");
  if (uri.scheme !== "file") return void window.showErrorMessage("Save this spec as a file to prove it.");
  const model = typeof name === "string" ? name : undefined;
  const every = await chooseConstants(uri.toString(), await prover.constantsOf(uri.toString(), model));
  if (every === undefined || !(await saveSpecs())) return;
  const folder = workspace.getWorkspaceFolder(uri);
  const cwd = folder?.uri.fsPath ?? dirname(uri.fsPath);
  const args = [prover.module, "prove", ...modelArguments(uri.fsPath, model, cwd)];
  args.push(...every.flatMap((constant) => ["--every", constant]));
  // VS Code expands variables in a task, also those that run commands, and has no escape for them.
  if ([cwd, prover.runtime, ...args].some((each) => each.includes("${")))
    return void window.showErrorMessage("VS Code reads ${ in a path as a variable. Rename the file or its folder.");
  // The Everystep of this extension has no Z3 beside it.
  const env = { NODE_PATH: join(cwd, "node_modules") };
  const execution = new ProcessExecution(prover.runtime, args, { cwd, env });
  const title = `Prove ${basename(uri.fsPath)}`;
  const task = new Task(
    { type: "process" },
    folder ?? TaskScope.Workspace,
    title,
    "Everystep",
    execution,
    "$everystep",
  );
  task.presentationOptions = { clear: true, echo: false, showReuseMessage: false };
  await tasks.executeTask(task);
}

function modelArguments(path: string, model: string | undefined, cwd: string): readonly string[] {
  const local = (file: string): string => `.${sep}${relative(cwd, file)}`;
  if (languageOfFile(path) === "steps")
    return [local(path), "--root", ".", ...(model === undefined ? [] : ["--model", model])];
  const { module, config } = pairOf(path, model);
  return model === undefined ? [local(path)] : [local(module), "--config", local(config)];
}

/** Returns undefined if the user cancels. */
async function chooseConstants(uri: string, names: readonly string[]): Promise<readonly string[] | undefined> {
  if (names.length === 0) return [];
  const items = names.map((name) => ({ name, label: `for every ${name}`, picked: !!choices.get(uri)?.includes(name) }));
  const placeHolder = "A constant that you do not tick keeps its value";
  const picked = await window.showQuickPick(items, { title: "Prove", placeHolder, canPickMany: true });
  const chosen = picked?.map(({ name }) => name);
  if (chosen !== undefined) choices.set(uri, chosen);
  return chosen;
}

/** The command reads the spec and its imports from the disk. */
async function saveSpecs(): Promise<boolean> {
  const edited = workspace.textDocuments.filter((each) => each.isDirty && !each.isUntitled);
  const saved = await Promise.all(edited.map((each) => !/^(everystep|tlaplus)/.test(each.languageId) || each.save()));
  return saved.every(Boolean);
}
