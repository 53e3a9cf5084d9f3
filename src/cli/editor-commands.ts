import { Command, Option } from "commander";
import { EDITOR_CHECK } from "./editor-check.js";
import { type Done, formatExamples, parseWorkers } from "./options.js";

export function lsp(): Command {
  return (
    new Command("lsp")
      .description("Start the language server for an editor, on standard input and output.")
      // Clients add these. There is no other transport, and the server reads the process itself.
      .option("--stdio", "use standard input and output; always on")
      .addOption(new Option("--clientProcessId <id>").hideHelp())
      .addHelpText("after", formatExamples("everystep lsp"))
      .action(async () => {
        const { runLsp } = await import("./lsp.js");
        runLsp();
      })
  );
}

interface EditorCheckFlags {
  readonly uri: string;
  readonly model?: string;
  readonly root: string;
  readonly workers: number;
}

export function editorCheck(done: Done): Command {
  return new Command(EDITOR_CHECK)
    .description("Check a model for the language server.")
    .argument("<file>")
    .requiredOption("--uri <uri>")
    .requiredOption("--root <folder>")
    .requiredOption("--workers <n>", "", parseWorkers)
    .option("--model <name>")
    .action(async (file: string, flags: EditorCheckFlags) => {
      const { runEditorCheck } = await import("./lsp/check.js");
      done(await runEditorCheck(file, flags));
    });
}
