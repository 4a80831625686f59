// Starts `spectrace lsp` and connects VS Code to it. All language features come from that server.

import { ExtensionContext, window, workspace } from "vscode";
import { LanguageClient } from "vscode-languageclient/node";

let client: LanguageClient | undefined;

export async function activate(context: ExtensionContext): Promise<void> {
  context.subscriptions.push(
    workspace.onDidChangeConfiguration(async (event) => {
      if (event.affectsConfiguration("spectrace.command")) {
        await deactivate();
        await start();
      }
    }),
  );
  await start();
}

async function start(): Promise<void> {
  const settings = workspace.getConfiguration("spectrace");
  const [command, ...args] = settings.get<string[]>("command", ["spectrace", "lsp"]);
  const options = { documentSelector: [{ language: "spectrace" }, { pattern: "**/*.tla" }] };
  client = new LanguageClient("spectrace", "Spectrace", { command, args }, options);
  try {
    await client.start();
  } catch {
    client = undefined;
    const hint =
      "Install it with `python -m pip install '.[lsp]'` in its repository, " +
      "or set spectrace.command to its path.";
    void window.showErrorMessage(`Cannot start ${command}. ${hint}`);
  }
}

export async function deactivate(): Promise<void> {
  await client?.stop();
  client = undefined;
}
