import {
  type CancellationToken,
  commands,
  Disposable,
  Location,
  Position,
  Range,
  type TestController,
  type TestItem,
  TestMessage,
  type TestRun,
  TestRunProfileKind,
  type TestRunRequest,
  tests,
  Uri,
  workspace,
} from "vscode";
import type { CheckReport } from "../../../src/cli/lsp/protocol.js";
import { specOfPart } from "../../../src/core/language/syntax/references.js";
import { decodeLoosely } from "../../../src/node/decode-text.js";

/** Diagnostics of this severity are failures. 2 is a finding. */
const ERROR = 1;

/** Lists each model of the workspace as a test. It passes if the check finds what the model expects. */
export function testModels(startServer: () => Promise<void>): Disposable {
  const controller = tests.createTestController("everystep", "Everystep");
  const watcher = workspace.createFileSystemWatcher("**/*.steps");
  const update = (uri: Uri): Promise<void> =>
    list(controller, uri).catch(() => controller.items.delete(uri.toString()));
  const follow = (uri: Uri) => uri.path.includes("/node_modules/") || update(uri);
  const findAll = async (): Promise<void> => {
    const files = await workspace.findFiles("**/*.steps", "**/node_modules/**");
    await Promise.all(files.map(update));
  };
  const found = findAll();
  controller.refreshHandler = findAll;
  controller.createRunProfile(
    "Check",
    TestRunProfileKind.Run,
    (request, token) => found.then(startServer).then(() => run(controller, request, token)),
    true,
  );
  return Disposable.from(
    controller,
    watcher,
    watcher.onDidCreate(follow),
    watcher.onDidChange(follow),
    watcher.onDidDelete((uri) => controller.items.delete(uri.toString())),
    workspace.onDidOpenTextDocument((document) => {
      if (document.languageId === "everystep" && document.uri.scheme === "file") void update(document.uri);
    }),
  );
}

async function list(controller: TestController, uri: Uri): Promise<void> {
  const lines = decodeLoosely(await workspace.fs.readFile(uri)).split("\n");
  const models = lines.flatMap((text, line) => {
    const [, start = "", name] = /^(\s*model\s+)(\p{L}[\p{L}\p{M}\d_]*)(?=\s*(?:\{|with\b|\/\/|$))/u.exec(text) ?? [];
    if (name === undefined) return [];
    const item = controller.createTestItem(`${uri} ${name}`, name, uri);
    item.range = new Range(new Position(line, start.length), new Position(line, start.length + name.length));
    return [item];
  });
  if (models.length === 0) {
    controller.items.delete(uri.toString());
    return;
  }
  const file = controller.createTestItem(uri.toString(), workspace.asRelativePath(uri), uri);
  file.children.replace(models);
  controller.items.add(file);
}

async function run(controller: TestController, request: TestRunRequest, token: CancellationToken): Promise<void> {
  const run = controller.createTestRun(request);
  const excluded = new Set(modelsIn(request.exclude ?? []));
  const models = new Set(modelsIn(request.include ?? itemsOf(controller.items)).filter((item) => !excluded.has(item)));
  for (const item of models) run.enqueued(item);
  for (const item of models) {
    if (token.isCancellationRequested) run.skipped(item);
    else await check(run, item, token).catch((error) => run.errored(item, new TestMessage(String(error))));
  }
  run.end();
}

function modelsIn(items: readonly TestItem[]): TestItem[] {
  return items.flatMap((item) => (item.children.size > 0 ? itemsOf(item.children) : [item]));
}

function itemsOf(items: TestController["items"]): TestItem[] {
  return [...items].map(([, item]) => item);
}

async function check(run: TestRun, item: TestItem, token: CancellationToken): Promise<void> {
  const { uri: own, label: model } = item;
  if (own === undefined) return;
  run.started(item);
  const spec = specOfPart((await workspace.openTextDocument(own)).getText());
  const uri = spec === undefined ? own : Uri.joinPath(own, "..", spec);
  // The server checks documents that are open.
  await workspace.openTextDocument(uri);
  const name = uri.toString();
  const cancelling = token.onCancellationRequested(() => commands.executeCommand("everystep.cancel", name, model));
  const report = await commands.executeCommand<CheckReport>("everystep.check", name, model);
  cancelling.dispose();
  if (report.kind === "checked") run.appendOutput(`${model}: ${report.text}\r\n`, undefined, item);
  if (report.kind === "cancelled" || token.isCancellationRequested) run.skipped(item);
  else if (report.kind === "invalid") run.errored(item, new TestMessage(report.message));
  else if (report.passed) run.passed(item, 1000 * report.document.seconds);
  else run.failed(item, messagesOf(report, uri), 1000 * report.document.seconds);
}

function messagesOf({ diagnostics, text }: Extract<CheckReport, { kind: "checked" }>, uri: Uri): TestMessage[] {
  const messages = diagnostics
    .filter(({ severity }) => severity === ERROR)
    .map(({ message, range: { start, end }, relatedInformation = [] }) => {
      const steps = relatedInformation.map((each) => each.message);
      const shown = new TestMessage([String(message), ...steps].join("\n"));
      const range = new Range(start.line, start.character, end.line, end.character);
      shown.location = new Location(uri, range);
      return shown;
    });
  return messages.length > 0 ? messages : [new TestMessage(text)];
}
