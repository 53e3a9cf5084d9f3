import "../../../explorer/polyfills.js";
import {
  CodeActionTriggerKind,
  commands,
  type ExtensionContext,
  languages,
  type TextDocument,
  type Uri,
  window,
  workspace,
} from "vscode";
import { LanguageClient, State } from "vscode-languageclient/node";
import { type CheckReport, constantsRequest, stateNotification } from "../../../src/cli/lsp/protocol.js";
import { isConfig, partnersOf } from "../../../src/cli/lsp/tla-models.js";
import { Explorer } from "./explorer.js";
import { addExploreLenses, addProveLenses } from "./lenses.js";
import { findNode } from "./node.js";
import { highlightSpecs, type PreviewPlugin } from "./preview.js";
import { prove } from "./prove.js";
import { Reports } from "./reports.js";
import { serverOptions } from "./server.js";
import { readText } from "./spec-files.js";
import { testModels } from "./tests.js";

/** The TLA+ extension has the same ids for its languages, so both extensions serve the same documents. */
const documentSelector = [
  { language: "everystep" },
  { language: "tlaplus", scheme: "file" },
  { language: "tlaplus_cfg", scheme: "file" },
];

/** Starts the language server, and adds what only VS Code has: the explorer, the tests and the preview. */
export async function activate(context: ExtensionContext): Promise<PreviewPlugin> {
  const reports = new Reports();
  const explorer = new Explorer(context.extensionUri, reports);
  const server = serverOptions(context.extensionPath);
  const client = new LanguageClient("everystep", "Everystep", server, {
    documentSelector,
    initializationOptions: { showMessages: false },
    middleware: {
      provideCodeLenses: async (document, token, next) =>
        addProveLenses(addExploreLenses((await next(document, token)) ?? [])),
      // In TLA+, every line offers the check. Only a request of the user gets it, or each would have a light bulb.
      provideCodeActions: (document, range, request, token, next) => {
        const isWanted = request.triggerKind === CodeActionTriggerKind.Invoke || request.diagnostics.length > 0;
        return isWanted || document.languageId === "everystep" ? next(document, range, request, token) : [];
      },
      executeCommand: async (command, args, next) => {
        // The explorer needs the report, and VS Code can wait for it.
        const report: CheckReport | undefined = await next(
          command === "everystep.start" ? "everystep.check" : command,
          args,
        );
        const [uri] = args;
        if (report?.kind === "checked" && typeof uri === "string") {
          reports.add(uri, report);
          await explorer.onReport(uri, report);
        }
        return report;
      },
    },
  });
  // Each opened spec starts the server, but a missing Node is reported only once.
  let node: Promise<string | undefined> | undefined;
  const start = async (): Promise<void> => {
    node ??= findNode(context.extensionPath);
    const runtime = await node;
    if (runtime === undefined) return;
    server.runtime = runtime;
    // The client shows the reason if the server does not start.
    await client.start().catch(() => {});
  };
  const restart = async (): Promise<void> => {
    Object.assign(server, serverOptions(context.extensionPath));
    node = undefined;
    if (client.isRunning()) await client.stop().catch(() => {});
    await start();
  };
  const constantsOf = (uri: string, model: string | undefined) =>
    client.sendRequest<string[]>(constantsRequest, { uri, model });
  context.subscriptions.push(
    client,
    explorer,
    client.onNotification(stateNotification, (state) => explorer.onCheckState(state)),
    client.onDidChangeState(({ newState }) => newState === State.Stopped && explorer.onServerStop()),
    testModels(start),
    workspace.onDidOpenTextDocument(recogniseConfig),
    workspace.onDidOpenTextDocument((document) => isSpec(document) && start()),
    commands.registerCommand("everystep.explore", (uri?: string, model?: string) => explorer.open(uri, model)),
    commands.registerCommand("everystep.checkFirst", () => {
      const uri = window.activeTextEditor?.document.uri.toString();
      return uri === undefined ? undefined : commands.executeCommand("everystep.check", uri);
    }),
    commands.registerCommand("everystep.prove", async (uri?: string | Uri, model?: unknown) => {
      const runtime = await findNode(context.extensionPath);
      if (runtime !== undefined) await prove({ runtime, module: server.module, constantsOf }, uri, model);
    }),
    commands.registerCommand("everystep.restart", restart),
    workspace.onDidGrantWorkspaceTrust(restart),
    workspace.onDidChangeConfiguration((change) => change.affectsConfiguration("everystep.path") && restart()),
  );
  workspace.textDocuments.forEach(recogniseConfig);
  // The preview of any Markdown file activates this extension, and needs no server.
  if (workspace.textDocuments.some(isSpec)) await start();
  else void workspace.findFiles("**/*.{steps,tla}", "**/node_modules/**", 1).then(([found]) => found && start());
  return { extendMarkdownIt: highlightSpecs };
}

function isSpec(document: TextDocument): boolean {
  return languages.match(documentSelector, document) > 0;
}

/** The manifest does not claim the ending `.cfg`, because many other programs use it. */
function recogniseConfig(document: TextDocument): void {
  const { uri, languageId } = document;
  const isCandidate = uri.scheme === "file" && isConfig(uri.path) && ["properties", "ini"].includes(languageId);
  if (isCandidate && partnersOf(uri.fsPath, readText).length > 0)
    void languages.setTextDocumentLanguage(document, "tlaplus_cfg");
}
