/**
 * Words that users type in place of a command, and the commands that mean the same. A command that begins with `kafka-`
 * is a tool. A command that deletes something has `--help`, so that the user first reads what it does.
 */
type Meaning = readonly [words: string, ...commands: string[]];

const stopWords = 'shutdown halt down off terminate';
const startWords = 'up on boot launch run revive';
const listWords = 'ls ps get show status state info describe';
const deleteWords = 'delete del rm remove drop';
const waitWords = 'wait sleep tick forward fast-forward';
const healWords = 'heal fix recover reconnect unblock';
const leaveWords = 'quit exit leave abort cancel end';
const hintWords = 'hint hints tip clue stuck';
const handInWords = 'submit handin turn-in';
const taskWords = 'status show info current task continue resume';

const faults: readonly Meaning[] = [
  ['slow slowdown lag', 'fault slow-follower'],
  ['freeze suspend hang gc', 'fault pause'],
  ['unfreeze unpause thaw wake', 'fault resume'],
  ['isolate disconnect partition split block network', 'fault cut'],
  ['latency', 'fault delay'],
  ['poweroff unplug', 'fault power-off --help'],
];

const ofProcess = (kind: string): readonly Meaning[] => [
  [stopWords, `${kind} stop`],
  [startWords, `${kind} start`],
  ['restart reboot bounce', `${kind} restart`],
  ['crash fail die', `${kind} kill`],
];

const ofNode = (kind: string): readonly Meaning[] => [
  ...ofProcess(kind),
  ...faults,
  [listWords, `${kind} list`],
  ['new create join', `${kind} add`],
  ['settings properties', `${kind} config`],
  ['logs tail', 'log'],
  [healWords, `${kind} start`, 'fault clear'],
];

/** The commands that end what another one has caused. The opposite of its word leads here, such as "uncut". */
export const endings: readonly (readonly [command: RegExp, ...endings: string[]])[] = [
  [/^fault (?:cut|delay|slow-follower|lose-ack|fill-disk)$/, 'fault clear'],
  [/^fault pause$/, 'fault resume'],
  [/^fault power-off/, 'broker start', 'controller start'],
  [/^broker (?:stop|kill)$/, 'broker start'],
  [/^controller (?:stop|kill)$/, 'controller start'],
  [/^zookeeper (?:stop|kill)$/, 'zookeeper start'],
  [/^clock manual$/, 'clock live'],
];

/** Directly after `kafka-lab` and without an argument, these words are about the whole cluster. */
export const meaningsAlone: readonly Meaning[] = [
  ['start begin', 'learn', 'init', 'broker start'],
  [startWords, 'init', 'broker start', 'learn'],
  ['setup create new', 'init'],
  [`${deleteWords} clean wipe teardown`, 'destroy --help'],
  ['brokers nodes', 'broker list'],
];

/** By the command before the unknown word. The first row with a command that works now counts. */
export const meanings: Readonly<Record<string, readonly Meaning[]>> = {
  'kafka-lab': [
    ['start', 'broker start', 'controller start'],
    ['start begin', 'lab start'],
    ['create delete drop', 'kafka-topics'],
    ['topic topics partition partitions leader leaders isr describe', 'kafka-topics --describe'],
    ['group groups consumers offsets lag', 'kafka-consumer-groups --describe --all-groups'],
    ['consume consumer read fetch', 'kafka-console-consumer --from-beginning'],
    ['config settings set alter', 'kafka-configs'],
    ['reassign move rebalance', 'kafka-reassign-partitions'],
    ['send write publish put producer', 'produce'],
    ...ofProcess('broker'),
    ...faults,
    [waitWords, 'clock advance'],
    ['time date now', 'clock show'],
    [`${listWords} list health cluster`, 'status'],
    ['brokers nodes node server systemctl service', 'broker'],
    ['zk', 'zookeeper'],
    [`${healWords} why what man doctor diagnose`, 'explain'],
    ['history', 'events'],
    ['logs tail', 'log'],
    ['top monitor', 'watch'],
    ['ui gui dashboard', 'web'],
    ['chaos break inject', 'fault'],
    ['revert', 'undo'],
    ['backup checkpoint', 'snapshot save'],
    ['tutorial course study lesson lessons continue menu', 'learn'],
    ['demo', 'tour'],
    ['version about', '--version'],
    ['exercise exercises quiz', 'practice'],
    [leaveWords, 'lab quit', 'drill quit --help', 'exam hand-in --help'],
    [hintWords, 'lab hint'],
    [handInWords, 'exam hand-in --help', 'lab hand-in'],
  ],
  broker: [...ofNode('broker'), [`${deleteWords} decommission`, 'broker remove --help']],
  controller: ofNode('controller'),
  zookeeper: [...ofProcess('zookeeper'), [listWords, 'status']],
  fault: [
    ...faults,
    [`${healWords} ${deleteWords} repair reset restore end`, 'fault clear'],
    ['crash', 'broker kill'],
    ['disk-full full-disk full', 'fault fill-disk'],
    [`${listWords} list`, 'status'],
  ],
  clock: [
    [`${waitWords} skip jump add move`, 'clock advance'],
    ['stop pause freeze', 'clock manual'],
    ['start resume run real', 'clock live'],
    [`${listWords} now time get`, 'clock show'],
  ],
  snapshot: [
    ['create take new make add', 'snapshot save'],
    ['load revert rollback', 'snapshot restore --help'],
    [deleteWords, 'snapshot delete --help'],
    [listWords, 'snapshot list'],
  ],
  replication: [['status list ls describe', 'replication show']],
  migrate: [['start begin continue', 'migrate status']],
  lab: [
    [`${leaveWords} stop`, 'lab quit'],
    [taskWords, 'lab'],
    [hintWords, 'lab hint'],
    [handInWords, 'lab hand-in'],
    ['begin open', 'lab start'],
    ['ls', 'lab list'],
    ['verify test done finish', 'lab check'],
    ['solve', 'lab solution'],
    ['prev previous', 'lab back --help'],
    ['restart retry again', 'lab reset --help'],
  ],
  drill: [
    [`${taskWords} alert`, 'drill'],
    [`${leaveWords} stop`, 'drill finish --help', 'drill quit --help'],
    [`${handInWords} check verify done score next skip solution give-up`, 'drill finish --help', 'exam next --help'],
    ['answer guess', 'drill diagnose'],
    ['fix heal', 'drill repair'],
    [hintWords, 'drill hint'],
    ['begin new run next', 'drill start'],
    ['ls', 'drill list'],
  ],
  exam: [
    [`${taskWords} list question check hint`, 'exam'],
    [`${leaveWords} ${handInWords} stop finish done`, 'exam hand-in --help'],
    ['skip', 'exam next --help'],
    ['begin take run', 'exam start'],
  ],
};
