import type { Profile, ProfileId } from '../../base/profiles/profile';
import { profiles } from '../../base/profiles/profiles';
import { wrapWords } from '../../base/text/columns';
import type { Phrase } from '../../base/text/phrase';
import { fittedOutput } from '../../base/text/tabs';
import { inScratchFolder } from '../../host/files/scratchFolder';
import { currentHost } from '../../host/host';
import { terminalCanvas } from '../command/canvas';
import { type CliContext, CliRefusal } from '../command/context';
import { userLanguage } from '../command/language';
import { ShownCommands } from '../command/shownCommands';
import { pathCommand } from '../path/env';
import { areOwnCommandsOnPath } from '../path/realTools';

const maxColumns = 100;
const minColumns = 30;

/** The indentation of a long command's further lines. */
const continuationColumns = 4;

interface Step {
  /** What the learner should notice. */
  readonly notes: readonly Phrase[];
  readonly commands: readonly string[];
}

/** The one command that must fail. */
const refusedWrite = 'kafka-lab produce orders careful --acks all';

const describeCommand = (port: number) => `kafka-topics --bootstrap-server localhost:${port} --describe --topic orders`;

function stepsOf({ id, hasElr }: Profile): readonly Step[] {
  return [
    {
      notes: [['A cluster of three brokers. It is one file, and no server runs.']],
      commands: [`kafka-lab init --seed 7 --profile ${id} --quiet`],
    },
    {
      notes: [
        ['A topic with a replica on each broker. The first replica is the preferred leader.'],
        ['Isr lists the in-sync replicas (ISR).'],
      ],
      commands: [
        'kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3',
        describeCommand(9092),
      ],
    },
    {
      notes: [
        ['kafka-configs changes the topic. It now refuses acks=all if fewer than two replicas are in sync.'],
        ['With acks=all, the leader acknowledges two records when every in-sync replica has them.'],
      ],
      commands: [
        'kafka-configs --bootstrap-server localhost:9092 --alter --entity-type topics --entity-name orders ' +
          '--add-config min.insync.replicas=2',
        'kafka-lab produce orders paid shipped --acks all',
        'kafka-lab ledger orders',
      ],
    },
    {
      notes: [
        ['Broker 1 shuts down cleanly. Before it stops, its leadership moves to the next in-sync replica.'],
        ['Any running broker can answer. This command asks broker 2, on port 9093.'],
      ],
      commands: ['kafka-lab broker stop 1', describeCommand(9093)],
    },
    {
      notes: [
        ['Broker 1 comes back and catches up. It is in the ISR again, but it leads nothing.'],
        ['A preferred election makes it the leader again. The controller also does so every few minutes.'],
      ],
      commands: [
        'kafka-lab broker start 1',
        'kafka-leader-election --bootstrap-server localhost:9092 --election-type preferred --topic orders ' +
          '--partition 0',
        describeCommand(9092),
      ],
    },
    {
      notes: [
        ['Now things go wrong. Brokers 2 and 3 are killed. Only broker 1 stays in sync.'],
        ...(hasElr
          ? [
              [
                'Elr lists the eligible leader replicas. They left the ISR, but they have every committed record.',
              ] as const,
            ]
          : []),
      ],
      commands: ['kafka-lab broker kill 2 3', 'kafka-lab clock advance 40s', describeCommand(9092)],
    },
    {
      notes: [
        ['The leader now refuses writes with acks=all. With acks=1 it still accepts them.'],
        ['The record "late" is acknowledged, but it is on one disk only.'],
      ],
      commands: [refusedWrite, 'kafka-lab produce orders late --acks 1'],
    },
    {
      notes: [
        ['Then broker 1 dies, too.'],
        ['Broker 2 comes back. It may lack records that broker 1 has, so it cannot become the leader.'],
      ],
      commands: [
        'kafka-lab broker kill 1',
        'kafka-lab clock advance 20s',
        'kafka-lab broker start 2',
        describeCommand(9093),
      ],
    },
    {
      notes: [
        ['If you cannot wait for broker 1, an unclean election repairs the topic. It can lose records.'],
        ['Records that only broker 1 had are lost. The other brokers now follow broker 2.'],
      ],
      commands: [
        'kafka-leader-election --bootstrap-server localhost:9093 --election-type unclean --topic orders --partition 0',
        'kafka-lab broker start 1 3',
        describeCommand(9092),
      ],
    },
    {
      notes: [['kafka-lab remembers what happened to the cluster, and why.']],
      commands: ['kafka-lab events --topic orders --last 5'],
    },
    {
      notes: [['It also knows what happened to every record. "late" was acknowledged, and now it is lost.']],
      commands: ['kafka-lab ledger orders'],
    },
  ];
}

/** `kafka-lab tour` */
export async function runTour(
  context: CliContext,
  { profile, wait }: { profile: ProfileId; wait: boolean },
): Promise<void> {
  const { paint, translate } = await terminalCanvas(context);
  const columns = Math.max(minColumns, Math.min(maxColumns, context.columns || maxColumns));
  const isStepwise = wait && context.isInteractive;
  const steps = stepsOf(profiles[profile]);
  await inScratchFolder('tour', async (folder) => {
    for (const [index, step] of steps.entries()) {
      if (index > 0) context.out('');
      const notes = `${index + 1}. ${step.notes.map(translate).join(' ')}`;
      for (const line of wrapWords(notes, columns)) context.out(paint.heading(line));
      for (const command of step.commands) {
        context.out('');
        for (const [at, line] of new ShownCommands().lines(command, columns - continuationColumns).entries())
          context.out(`${at === 0 ? paint.good('$') : '   '} ${line}`);
        for (const line of await outputOf(context, command, { folder, columns })) context.out(line);
      }
      if (!isStepwise) continue;
      context.out('');
      context.out(
        paint.faint(translate(['(Step {0} of {1}. Press any key to go on, q to quit)', index + 1, steps.length])),
      );
      if ((await context.nextKey()) === /* the user quits */ 'end') return;
    }
  });
  const needsPath = currentHost().isInstalled && !areOwnCommandsOnPath();
  context.out('');
  context.out(
    translate([
      needsPath
        ? 'Your turn. Put the commands on your PATH and start the first lab:'
        : 'Your turn. Start the first lab:',
    ]),
  );
  context.out('');
  if (needsPath) context.out(`    ${pathCommand(context)}`);
  context.out('    kafka-lab lab start 1');
  context.out('');
  context.out(translate(['Or create your own cluster: kafka-lab init']));
}

/** Runs a command on the cluster in `folder`, and returns the lines of its output. */
async function outputOf(
  context: CliContext,
  command: string,
  { folder, columns }: { readonly folder: string; readonly columns: number },
): Promise<readonly string[]> {
  const [name, ...argv] = command.split(' ');
  const display = { language: userLanguage(context), shownColumns: columns };
  const call = { folder, home: folder, name: name!, argv, input: new Uint8Array(), ...display };
  const { texts, exitCode } = await context.runCall(call);
  if (exitCode !== (command === refusedWrite ? 1 : 0))
    throw new CliRefusal([
      'The tour stops here: {0} ended with exit code {1}. This is a bug. Please report it',
      name!,
      exitCode,
    ]);
  const printed = texts.map(({ text }) => text).join('');
  const lines = printed === '' ? [] : printed.replace(/\n$/, '').split('\n');
  return lines.flatMap((line) => fittedOutput(line, columns));
}
