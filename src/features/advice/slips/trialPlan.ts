import { unlessFailed } from '../../../base/unlessFailed';
import { fileSystem } from '../../../host/host';
import { pathToOpen } from '../../../host/process/commandState';
import type { Call, Words } from './call';
import { settingsOf } from './settingPlaces';

/** How a corrected command runs on a copy of the cluster. */
export interface TrialPlan {
  readonly words: Words;
  /** Its standard input. */
  readonly input: string;
  /** A producer or a consumer may never end, so its trial stops early. */
  readonly isClient: boolean;
}

/** These watch the cluster, read commands, or write files. */
const toolsWithoutTrial = /verification|jmx|shell|storage|run-class/;

/** Undefined if the command must not be tried. */
export function trialPlanOf(call: Call): TrialPlan | undefined {
  const { tool, words } = call;
  const asksUser = tool === 'kafka-acls' && call.does('remove');
  if (toolsWithoutTrial.test(tool) || asksUser || call.values().some(({ value }) => isPipe(value))) return undefined;
  const input = tool === 'kafka-console-producer' ? sampleLine(call) : '';
  return { words, input, isClient: /producer|-consumer(?!-groups)/.test(tool) };
}

function isPipe(path: string): boolean {
  const status = unlessFailed(() => fileSystem().status(pathToOpen(path)));
  return status !== undefined && !status.isFile() && !status.isDirectory();
}

/** The learner's next lines are unknown. This one has the form that the command asks for. */
function sampleLine(call: Call): string {
  // A file or a class may ask for any form.
  if (call.does('reader-config') || call.does('line-reader')) return '';
  const ofReader = settingsOf(call).filter(({ level }) => level === 'reader');
  const settings = new Map(ofReader.map(({ name, value }) => [name, value]));
  const isOn = (name: string) => settings.get(name)?.trim().toLowerCase() === 'true';
  const header = `h${settings.get('headers.key.separator') ?? ':'}v${settings.get('headers.delimiter') ?? '\t'}`;
  const key = `k${settings.get('key.separator') ?? '\t'}`;
  return `${isOn('parse.headers') ? header : ''}${isOn('parse.key') ? key : ''}v\n`;
}
