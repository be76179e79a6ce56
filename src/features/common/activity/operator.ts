import type { Message } from '../../../base/text/phrase';
import { fixedCommand } from '../../../base/text/phrase';
import type { Activity } from './activity';

/** These commands neither show nor change the cluster, or they belong to the lesson. A later command is closed too. */
const openCommands: readonly string[] = [
  ...['learn', 'practice', 'lab', 'drill', 'exam', 'open', 'tour', 'shell', 'env', 'completion', 'complete'],
  ...['explain', 'undo', 'redo', 'export', 'import', 'share'],
  // A shell's `sleep` runs this command.
  'clock advance',
];

const closedView: Message = [
  "A real cluster has no kafka-lab. In this lab, use Kafka's scripts, the logs and sleep. {0}",
  ['Stuck? {0}', fixedCommand`kafka-lab lab hint`],
];

/** What changes in a lab with `operator: true`. */
export function operatorParts(folder: string): Partial<Activity> {
  return {
    ownFolder: folder,
    closedViews: { view: closedView, explain: closedView, picture: 'operator' },
    refusalOf: (names) =>
      [names[0], names.join(' ')].some((each) => openCommands.includes(each!)) ? undefined : closedView,
  };
}
