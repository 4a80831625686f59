// Tests the language server through the same protocol library that the extension uses.
// SPECTRACE_SERVER is the command that starts the server, as JSON.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { test } from "node:test";
import protocol from "vscode-languageserver-protocol/node";

const TEXT = `protocol light # 🦀
enum Colour = red, green
var shown: Colour = red
action Switch
    shown := if
    shown := green
terminal: true
instance one:
`;

test("a session", async (context) => {
  const [command, ...args] = JSON.parse(process.env.SPECTRACE_SERVER);
  const server = spawn(command, args, { stdio: ["pipe", "pipe", "inherit"] });
  context.after(() => server.kill());
  const connection = protocol.createProtocolConnection(server.stdout, server.stdin);
  connection.listen();
  const { capabilities } = await connection.sendRequest(protocol.InitializeRequest.type, {
    processId: process.pid,
    rootUri: null,
    capabilities: {},
  });
  assert.ok(capabilities.renameProvider && capabilities.codeLensProvider && capabilities.completionProvider);
  await connection.sendNotification(protocol.InitializedNotification.type, {});

  const uri = "untitled:Untitled-1";
  const published = new Promise((resolve) => {
    connection.onNotification(protocol.PublishDiagnosticsNotification.type, resolve);
  });
  const textDocument = { uri, languageId: "spectrace", version: 1, text: TEXT };
  await connection.sendNotification(protocol.DidOpenTextDocumentNotification.type, { textDocument });
  const { diagnostics } = await published;
  const errors = diagnostics.filter((d) => d.severity === protocol.DiagnosticSeverity.Error);
  assert.deepEqual(errors.map((d) => d.range.start.line), [4]);

  const at = { textDocument: { uri }, position: { line: 5, character: 14 } };
  const hover = await connection.sendRequest(protocol.HoverRequest.type, at);
  assert.match(hover.contents.value, /enum Colour = red, green/);
  const edit = await connection.sendRequest(protocol.RenameRequest.type, { ...at, newName: "go" });
  assert.deepEqual(edit.changes[uri].map((e) => e.range.start.line), [1, 5]);
  const lenses = await connection.sendRequest(protocol.CodeLensRequest.type, { textDocument: { uri } });
  assert.deepEqual(lenses.map((l) => l.command.command), ["spectrace.check"]);

  await connection.sendRequest(protocol.ShutdownRequest.type);
  await connection.sendNotification(protocol.ExitNotification.type);
  assert.equal(await new Promise((resolve) => server.on("exit", resolve)), 0);
});
