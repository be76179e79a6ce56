import { basename, dirname } from 'node:path';
import { ResultNotes } from '../base/text/commandResult';
import type { Message } from '../base/text/phrase';
import { ownOptionHelp } from '../cli/readCall';
import { commandStreams } from '../features/common/command/commandStreams';
import type { CommandStreams } from '../features/common/command/context';
import { terminalTranslator } from '../features/common/command/language';
import { withGitBashPathsRestored } from '../features/common/commandsOnPath/gitBashPaths';
import { whyCallIsMistaken } from '../features/common/commandsOnPath/mistakenCall';
import { withCommasRestored } from '../features/common/commandsOnPath/powerShellLists';
import { type Api, createTestCluster } from '../features/waysIn/api/testCluster';
import { useHost } from '../host/host';
import { nodeHost } from '../host/node/nodeHost';
import { programSupport } from '../host/node/shell/programSupport';
import { processStreams } from '../host/node/terminal/processStreams';
import { currentCommand } from '../host/process/commandState';
import { toolOptionHelp } from '../kafka/tools/readToolCall';
import { homeOfParentFolder } from '../storage/locations/clusterPaths';
import { clusterHomeOfTool } from '../storage/locations/kafkaHome';
import { answerCall, runAsProgram, runCaptured } from './commands';

/** The entry point. The name of the started file selects the tool. That file is a launcher or a link to one. */
export function main(): void {
  useHost(nodeHost(dirname(__dirname)));
  const invocation = currentCommand();
  const name = basename(process.argv[1] ?? '').replace(/\.(?:c?js|sh|bat)$/, '');
  const clusterHome = process.env.KAFKA_LAB_HOME ? undefined : clusterHomeOfTool(process.argv[1] ?? '');
  if (clusterHome !== undefined) process.env.KAFKA_LAB_HOME = clusterHome;
  const typed = process.argv.slice(2);
  const words = process.env.MSYSTEM ? withGitBashPathsRestored(invocation, typed) : typed;
  const helpOf = (option: string) => toolOptionHelp(name, option) ?? ownOptionHelp(words, option);
  const argv = process.platform === 'win32' ? withCommasRestored(invocation, words, helpOf) : words;
  const language = process.env.KAFKA_LAB_TEST_LANGUAGE;
  const given = language ? { ...processStreams, language } : processStreams;
  const streams = commandStreams(given, invocation, new ResultNotes([name, ...argv]));
  const parentHome = name === 'kafka-lab' ? undefined : homeOfParentFolder();
  const mistake = parentHome && whyCallIsMistaken(name, process.argv[1] ?? '', parentHome, streams);
  (mistake ? refuse(mistake, streams) : runAsProgram(name, argv, given)).then(({ exitCode }) => endProcess(exitCode));
}

async function refuse(message: Message, streams: CommandStreams): Promise<{ readonly exitCode: number }> {
  streams.output.printMessage(terminalTranslator(streams)(message));
  streams.output.finish();
  return { exitCode: 1 };
}

/**
 * Since Node 24, `process.exit` can wait for ever for a compiler thread of V8 that needs a garbage collection.
 * A process that runs out of work stops these threads first. In earlier versions that way can hang too, so the loader
 * turns that compiler off.
 */
function endProcess(exitCode: number): void {
  if (Number.parseInt(process.versions.node, 10) < 24) process.exit(exitCode);
  process.exitCode = exitCode;
  // An open socket or input must not keep the process alive. We count turns of the event loop, and not time, because
  // the last turns can take long on a busy computer.
  let turnsLeft = 10;
  setInterval(() => {
    if (--turnsLeft === 0) process.exit();
  }, 1).unref();
}

/** The entry point for a program that imports kafka-lab. src/features/waysIn/api/entry calls it. */
export function loadApi(): Api {
  useHost(nodeHost(dirname(__dirname)));
  return {
    createTestCluster: (options, warn) =>
      createTestCluster({ runCaptured, runAsProgram, programs: programSupport }, options, warn),
  };
}

/** The entry point for tests that run many commands of the built program in one process. */
export function loadAnswerCall(): typeof answerCall {
  useHost(nodeHost(dirname(__dirname)));
  return answerCall;
}
