import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { window, workspace } from "vscode";

const OLDEST_NODE = 26;
/** A manager of versions can print more than the answer. */
const ANSWER = /^(\d+\.\d+\.\d+)\S* (.+)$/m;

/**
 * Returns the path of the user's Node, because the one inside VS Code can be too old for Everystep. If the user's is
 * missing or too old as well, says so and returns undefined.
 */
export async function findNode(extensionPath: string): Promise<string | undefined> {
  // The folder can decide which program runs: through a manager of versions, and on Windows by containing it.
  const cwd = (workspace.isTrusted && workspace.workspaceFolders?.[0]?.uri.fsPath) || extensionPath;
  const question = ["-p", "process.versions.node + ' ' + process.execPath"];
  try {
    const { stdout } = await promisify(execFile)("node", question, { cwd, windowsHide: true });
    const [, version, path] = ANSWER.exec(stdout) ?? [];
    if (version === undefined) return refuse("`node` does not tell its version");
    return Number.parseInt(version, 10) < OLDEST_NODE ? refuse(`${path} is Node ${version}`) : path;
  } catch (error) {
    const { code, stderr } = error as { code?: unknown; stderr?: string };
    return refuse(code === "ENOENT" ? "there is no `node` on the PATH" : `\`node\` fails (${stderr?.trim() || code})`);
  }
}

function refuse(reason: string): undefined {
  void window.showErrorMessage(
    `Everystep needs Node ${OLDEST_NODE} or newer, but ${reason}. Install it from nodejs.org, and restart VS Code.`,
  );
}
