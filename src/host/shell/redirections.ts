import {
  type Channel,
  type Channels,
  endlessSource,
  fileSink,
  freeDescriptor,
  nullChannel,
  sourceOf,
} from './channels';
import { type Context, complain } from './context';
import { CommandError, LineError, onFile, Unsupported } from './errors';
import { expandHereText, expandText, expandWords } from './expansion';
import { fileEnd, hereChannel, noteMissingFile } from './leads';
import { randomOf } from './random';
import { bytesOf } from './rawBytes';
import { hostPath } from './shellPaths';
import type { CommandNode, Redirection } from './syntax';
import { VisibleFiles } from './visibleFiles';
import { noteObstacle } from './watching';

class FileIsProtected extends CommandError {}

/** Runs an action with a command's redirections. If one fails, it prints the reason and returns undefined. */
export async function withRedirections(
  outer: Context,
  command: CommandNode,
  action: (context: Context) => Promise<number>,
): Promise<number | undefined> {
  if (command.redirections.length === 0) return action(outer);
  const isKept = outer.keepsRedirectionsOf === command;
  const context = isKept ? outer : { ...outer, channels: new Map(outer.channels), isRedirected: true };
  const temporary: number[] = [];
  try {
    for (const redirection of command.redirections) temporary.push(...(await redirect(context, redirection)));
  } catch (error) {
    if (!(error instanceof CommandError || error instanceof LineError)) throw error;
    const missingFile = error instanceof CommandError ? error.missingFile : undefined;
    if (missingFile !== undefined) noteMissingFile(context, error.message, missingFile);
    // With noclobber, a refused redirection is the answer to a question, as for a lock file.
    else if (!(error instanceof FileIsProtected)) noteObstacle(context, { kind: 'mistake', message: error.message });
    complain(context, error.message);
    return undefined;
  }
  try {
    return await action(context);
  } finally {
    // What an `exec` inside the command has done to other descriptors stays.
    for (const descriptor of [...outer.channels.keys(), ...context.channels.keys()]) {
      if (!temporary.includes(descriptor)) setChannel(outer.channels, descriptor, context.channels.get(descriptor));
    }
  }
}

function setChannel(channels: Channels, descriptor: number, channel: Channel | undefined): void {
  if (channel) channels.set(descriptor, channel);
  else channels.delete(descriptor);
}

/** Returns the descriptors that it changes only for its command. */
async function redirect(context: Context, redirection: Redirection): Promise<number[]> {
  const { channels, state } = context;
  const { operator, descriptor = operator.startsWith('<') ? 0 : 1 } = redirection;
  const target = await targetOf(context, redirection);
  const isCopy = operator.endsWith('&') && /^(?:\d+-?|-)$/.test(target);
  const channel = isCopy ? copyChannel(channels, target) : openChannel(context, operator, target);
  if (typeof descriptor === 'string') {
    const number = channel ? freeDescriptor(channels, 10) : Number(state.variables.get(descriptor));
    setChannel(channels, number, channel);
    if (channel) state.variables.set(descriptor, String(number));
    return [];
  }
  const descriptors = operator.includes('&') && !isCopy ? [descriptor, 2] : [descriptor];
  for (const each of descriptors) setChannel(channels, each, channel);
  return descriptors;
}

/** The name of the file, or the text of a here-document. */
async function targetOf(context: Context, { operator, target, hereDocument }: Redirection): Promise<string> {
  if (hereDocument) return hereDocument.isQuoted ? hereDocument.text : expandHereText(context, hereDocument.text);
  if (operator === '<<<') return `${await expandText(context, target)}\n`;
  const [name, ...others] = await expandWords(context, [target]);
  if (name === undefined || others.length > 0) throw new CommandError('ambiguous redirect');
  return name;
}

/** The channel for `>&2`, for `>&2-`, which also closes 2, or none for `>&-`. */
function copyChannel(channels: Channels, target: string): Channel | undefined {
  if (target === '-') return undefined;
  const descriptor = Number.parseInt(target, 10);
  const channel = channelAt(channels, descriptor);
  if (target.endsWith('-')) channels.delete(descriptor);
  return channel;
}

function openChannel(context: Context, operator: string, target: string): Channel {
  const { channels, state } = context;
  if (operator.startsWith('<<')) return hereChannel(context, sourceOf(bytesOf(target)));
  if (/^\/dev\/(?:tcp|udp)\//.test(target)) throw new Unsupported(target);
  if (operator === '<>') throw new Unsupported('<>');
  if (operator.startsWith('<')) return openToRead(context, target);
  const isProtected = (operator === '>' || operator === '&>') && state.options.has('noclobber');
  if (isProtected && !deviceOf({ channels, state }, target) && state.system.files.exists(hostPath(state, target))) {
    throw new FileIsProtected(`${target}: cannot overwrite existing file`);
  }
  return openToWrite(context, target, { append: operator.endsWith('>>') });
}

function channelAt(channels: Channels, descriptor: number): Channel {
  const channel = channels.get(descriptor);
  if (!channel) throw new CommandError(`${descriptor}: Bad file descriptor`);
  return channel;
}

const standardDevices: readonly string[] = ['/dev/stdin', '/dev/stdout', '/dev/stderr'];

/** The channel for a name such as /dev/null. Browsers and Windows have no such files. */
export function deviceOf({ channels, state }: Pick<Context, 'channels' | 'state'>, name: string): Channel | undefined {
  if (name === '/dev/null') return nullChannel;
  if (name === '/dev/zero') return { source: endlessSource(() => 0) };
  if (name === '/dev/urandom' || name === '/dev/random') {
    const random = randomOf(state);
    return { source: endlessSource(() => random(256)) };
  }
  if (standardDevices.includes(name)) return channelAt(channels, standardDevices.indexOf(name));
  return /^\/dev\/fd\/\d+$/.test(name) ? channelAt(channels, Number(name.slice('/dev/fd/'.length))) : undefined;
}

/** @throws CommandError */
export function openToRead(context: Context, name: string): Channel {
  const { channels, state } = context;
  const device = deviceOf({ channels, state }, name);
  if (device) return device;
  const bytes = onFile(name, () => new VisibleFiles(context).read(hostPath(state, name)));
  return { source: fileEnd(context, sourceOf(bytes), hostPath(state, name)) };
}

/** @throws CommandError */
export function openToWrite(context: Context, name: string, { append }: { append: boolean }): Channel {
  const { channels, state } = context;
  const device = deviceOf({ channels, state }, name);
  if (device) return device;
  const path = hostPath(state, name);
  onFile(name, () => state.system.files.write(path, '', append ? { ifExists: 'append' } : {}));
  return { sink: fileEnd(context, fileSink(state.system.files, path, name), path, { isEmptied: !append }) };
}
